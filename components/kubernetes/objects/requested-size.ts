/** A claim; or what an operator makes claims of: CloudNativePG's `Cluster`, Strimzi's `KafkaNodePool`. */
interface Sized {
  readonly spec?: {
    readonly resources?: { readonly requests?: { readonly storage?: string } };
    readonly storage?: { readonly size?: string; readonly volumes?: readonly { readonly size?: string }[] };
  };
}

export const requested = (object: object) => (object as Sized).spec?.resources?.requests?.storage;

/** The size of each volume. */
export const sizeOf = (object: object): string => {
  const storage = (object as Sized).spec?.storage;
  return requested(object) ?? storage?.size ?? storage?.volumes?.[0]?.size ?? "0";
};
