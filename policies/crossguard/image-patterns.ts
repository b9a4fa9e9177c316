/** Patterns have wildcards and cannot be parsed like images, so they are compared with each spelling of an image. */
import { hasHost, parseImage, withUsualHost, type ImageReference } from "../kubernetes/image.ts";
import { matches } from "./settings.ts";

/** Whether a pattern matches a whole reference, in which a missing tag is `latest`. */
export function matchesImage(pattern: string, image: string): boolean {
  const reference = parseImage(image);
  const version = image.slice(reference.name.length);
  const versions = version === "" || version === ":latest" ? ["", ":latest"] : [version];
  return matchesAny(
    pattern,
    spellingsOf(reference).flatMap((name) => versions.map((each) => name + each)),
  );
}

export function matchesRepository(pattern: string, image: string): boolean {
  return matchesAny(pattern, spellingsOf(parseImage(image)));
}

/** Whether an image is in a registry or repository, or below it. */
export function isFrom(registry: string, image: string): boolean {
  const spellings = spellingsOf(parseImage(image));
  // A wildcard for hosts, such as `acme*`, must not admit the users of Docker Hub with such a name.
  const candidates = /^[^/]*\*/.test(registry) ? spellings.filter(hasHost) : spellings;
  return matchesAny(registry, candidates) || matchesAny(registry.replace(/\/?$/, "/*"), candidates);
}

function matchesAny(pattern: string, texts: readonly string[]): boolean {
  const usual = withUsualHost(pattern);
  return texts.some((text) => matches(pattern, text) || matches(usual, text));
}

function spellingsOf({ name, repository }: ImageReference): readonly string[] {
  const [, path] = /^docker\.io\/(.*)/.exec(repository) ?? [];
  if (path === undefined) return [repository, name];
  const short = path.replace(/^library\/(?=[^/]*$)/, "");
  // Without its host, a path such as `registry.example.com/app` would name another registry.
  const withoutHost = [path, short].filter((each) => !hasHost(`${each}/`));
  return [repository, `docker.io/${short}`, ...withoutHost, ...(hasHost(name) ? [name] : [])];
}
