import { Api, ApiError } from "../../../tools/local/api.ts";
import { session, type Session } from "./session.ts";

const apis = new WeakMap<Session, Api>();

/**
 * What the API server answers at a path; `undefined` if there is nothing. For objects that tests read in loops: each start of
 * kubectl takes a tenth of a second of processor time.
 */
export async function read<T>(path: string): Promise<T | undefined> {
  const api = apis.get(session()) ?? new Api(session().cluster.kubeconfig, 30_000);
  apis.set(session(), api);
  try {
    return await api.get<T>(path);
  } catch (error) {
    if (error instanceof ApiError && error.status === 404) return undefined;
    throw error;
  }
}
