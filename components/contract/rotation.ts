/** A ConfigMap with the `generations` of the last update that has begun. It changes before any store does. */
export const rotationMark = { name: "nx-rotation", namespace: "nx-persistent" } as const;

/** A ConfigMap with the `generations` that the last complete update has left in the stores. `status` may not read Secrets. */
export const rotationRecord = { name: "nx-rotation-in-force", namespace: "nx-persistent" } as const;
