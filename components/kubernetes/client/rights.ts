/** A right that a request needs, as a rule of a Role has it. */
export interface Right {
  readonly verb: "get" | "list";
  /** Plural, with the API group: `storageclasses.storage.k8s.io`. */
  readonly resource: string;
  /** Undefined: in the whole cluster. */
  readonly namespace?: string;
}

/** The right to read a path of the API. */
export function rightFor(path: string): Right {
  const [, root, ...rest] = path.replace(/\?.*/, "").split("/");
  const [group, , ...place] = root === "api" ? ["", ...rest] : rest;
  const namespace = place[0] === "namespaces" && place.length > 2 ? place[1] : undefined;
  const [plural = "", name] = namespace === undefined ? place : place.slice(2);
  return {
    verb: name === undefined ? "list" : "get",
    resource: [plural, group].filter((part) => part !== "").join("."),
    ...(namespace !== undefined && { namespace }),
  };
}

/** `list nodes; get secrets in nx-broker, nx-search` */
export function describeRights(paths: Iterable<string>): string {
  const places = new Map<string, Set<string>>();
  for (const { verb, resource, namespace } of [...paths].map(rightFor)) {
    const right = `${verb} ${resource}`;
    places.set(right, (places.get(right) ?? new Set()).add(namespace ?? ""));
  }
  return [...places]
    .map(([right, namespaces]) => {
      const named = [...namespaces].filter((namespace) => namespace !== "");
      return named.length === 0 ? right : `${right} in ${named.join(", ")}`;
    })
    .join("; ");
}
