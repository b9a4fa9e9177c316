/** Keys of the Secrets of an object store. */

/** Keys of the Secret with the store's login. */
export const loginKeys = { accessKeyId: "accessKeyId", secretAccessKey: "secretAccessKey" } as const;

/** Key of the certificate in `objectStore.caSecret`. */
export const caKey = "ca.crt";
