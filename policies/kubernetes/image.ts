/** An image reference, parsed as container runtimes do. */
export interface ImageReference {
  /** The repository as it is written. */
  readonly name: string;
  /** The same for all spellings, with the defaults of a runtime: `docker.io/library/nginx`. */
  readonly repository: string;
  readonly tag: string | undefined;
  readonly digest: string | undefined;
}

export function parseImage(image: string): ImageReference {
  const [named = "", digest] = image.split("@", 2);
  const colon = named.lastIndexOf(":");
  const hasTag = colon > named.lastIndexOf("/");
  const name = hasTag ? named.slice(0, colon) : named;
  const full = hasHost(name) ? withUsualHost(name) : `docker.io/${name}`;
  return {
    name,
    repository: full.replace(/^docker\.io\/(?=[^/]*$)/, "docker.io/library/"),
    // An empty tag or digest, as an unset variable leaves it, pins nothing.
    tag: (hasTag && named.slice(colon + 1)) || undefined,
    digest: digest || undefined,
  };
}

/** The first part of a name is a host only if it looks like one; paths have no capitals. */
export function hasHost(name: string): boolean {
  return /^(?=[^/]*\/)([^/]*[.:A-Z]|localhost\/)/.test(name);
}

/** The name with its host in lower case and without the port of HTTPS, and with one name for Docker Hub. */
export function withUsualHost(name: string): string {
  return name.replace(/^[^/]*(?=\/)/, (host) =>
    host
      .toLowerCase()
      .replace(/:443$/, "")
      .replace(/^((index|registry-1)\.docker\.io|registry\.hub\.docker\.com)$/, "docker.io"),
  );
}
