/** What the SDK can do but does not offer in its types, and one thing that it does unasked. */
import * as pulumi from "@pulumi/pulumi";

/** `apply` skips its function for unknown values, so a gate that it opens would stay closed in a preview. */
export function applyAlways<T>(output: pulumi.Output<T>, call: (value: T) => void): void {
  (output as { apply(call: (value: T) => void, runWithUnknowns: boolean): unknown }).apply(call, true);
}

/** With an unknown value, the provider makes no dry run in a preview. An object that a takeover replaces would refuse it. */
export function withoutDryRun(props: object): object {
  const { metadata } = props as { metadata: { annotations?: object } };
  const annotations = { ...metadata.annotations, "bana.data/takeover": pulumi.runtime.unknownValue };
  return { ...props, metadata: { ...metadata, annotations } };
}

/** For `pulumi.log`, which holds a message for a real resource back until its step is over. */
export const resourceAt = (urn: string) => ({ urn: pulumi.output(urn) }) as pulumi.Resource;

/** The SDK would add the name of every property that waits for a rejected promise to the error's message. */
export function freezeMessage(error: Error): void {
  const { message } = error;
  Object.defineProperty(error, "message", { get: () => message, set: () => undefined });
}

/**
 * For `dependsOn`: waits for a resource, and records no dependency. If a later run registers the two in the other order, a recorded one
 * fails `pulumi up --target` with "Duplicate resource URN".
 */
export const whenRegistered = ({ urn }: pulumi.Resource): Promise<[]> =>
  (urn as unknown as { promise(): Promise<string> }).promise().then(() => []);
