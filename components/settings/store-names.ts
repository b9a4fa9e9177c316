/** The stores that applications use, as their sections of the settings are called. */
export type StoreName = "postgresql" | "redis" | "kafka" | "typesense";

/** The type of every list of stores, so that the compiler finds one that is left out. */
export type ByStore<T> = Readonly<Record<StoreName, T>>;

/** The entries of all stores in one list. */
export const ofAllStores = <T>(lists: ByStore<readonly T[]>): T[] => Object.values(lists).flat();
