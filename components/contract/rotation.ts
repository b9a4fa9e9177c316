/** A ConfigMap that exists before any store has the logins of later generations, and stays when the setting is removed. */
export const rotationMark = { name: "nx-rotation", namespace: "nx-persistent" } as const;

/** A ConfigMap with the `generations` that the last complete update has left in the stores. `status` may not read Secrets. */
export const rotationRecord = { name: "nx-rotation-in-force", namespace: "nx-persistent" } as const;
