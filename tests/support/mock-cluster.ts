import { ClusterApi } from "../../components/kubernetes/client/api.ts";
import type { Transport } from "../../components/kubernetes/client/transport.ts";

/** The client of a cluster that answers requests in this way. */
export const clusterAnswering = (send: Transport["send"]): ClusterApi =>
  new ClusterApi({ send, route: () => Promise.reject(new Error("this cluster runs no commands")) });

/** An object of a cluster. */
export interface TestObject {
  readonly apiVersion: string;
  readonly kind: string;
  readonly metadata: {
    readonly name: string;
    readonly namespace?: string;
    readonly labels?: Readonly<Record<string, string>>;
  };
  readonly [field: string]: unknown;
}

export const pluralOf = ({ kind }: TestObject): string =>
  `${kind.toLowerCase().replace(/y$/, "ie")}${kind.endsWith("s") ? "es" : "s"}`;

/** Groups whose lists exist without an object; a list of custom resources needs a definition. */
const isBuiltIn = (path: string) => /^\/api\/|^\/apis\/(apps|batch|[a-z.]+\.k8s\.io)\//.test(path);

/**
 * The client of a cluster with these objects, which answers as an API server does.
 * @param forbidden what the user may not read
 */
export function clusterWith(objects: readonly TestObject[], forbidden = /^$/): ClusterApi {
  const pathOf = (object: TestObject, namespace = object.metadata.namespace) => {
    const root = object.apiVersion.includes("/") ? `/apis/${object.apiVersion}` : `/api/${object.apiVersion}`;
    return `${root}${namespace === undefined || namespace === "" ? "" : `/namespaces/${namespace}`}/${pluralOf(object)}`;
  };
  const answer = (path: string): object | undefined => {
    const { pathname, searchParams } = new URL(path, "http://cluster");
    const resources = objects
      .filter(({ apiVersion }) => pathname.replace(/^\/apis?\//, "") === apiVersion)
      .map((object) => ({ name: pluralOf(object), kind: object.kind, namespaced: "namespace" in object.metadata }));
    if (/^\/(api|apis\/[^/]+)\/[^/]+$/.test(pathname)) return { resources };
    const single = objects.find((object) => `${pathOf(object)}/${object.metadata.name}` === pathname);
    if (single) return single;
    const [key = "", value] = (searchParams.get("labelSelector") ?? "").split("=");
    const items = objects
      .filter((object) => pathOf(object) === pathname || pathOf(object, "") === pathname)
      .filter(({ metadata }) => key === "" || metadata.labels?.[key] === value);
    const isList = !/\/(namespaces\/[^/]+|[a-z]+\/[^/]+)$/.test(
      pathname.replace(/^\/apis?(\/[^/]+)?\/v\d\w*(\/namespaces\/[^/]+(?=\/))?/, ""),
    );
    return items.length > 0 || (isList && isBuiltIn(pathname)) ? { items } : undefined;
  };
  return clusterAnswering((path) => {
    if (forbidden.test(path)) return Promise.resolve({ status: 403, body: "" });
    const found = answer(path);
    return Promise.resolve({
      status: found ? 200 : 404,
      body: JSON.stringify(found ?? {}),
      date: new Date().toUTCString(),
    });
  });
}
