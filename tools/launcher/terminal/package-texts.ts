/** The launcher's texts name the npm scripts of a checkout. An installed package has one command instead. */
const script =
  /\bnpm (?:run (?:(?:-s|--silent) )?)?(start|status|down|kubectl|pulumi|connect|backups|restore|search)\b(?: --(?= ))?/g;

/** A text for the user of an installed package: "npm run status -- --stack x" becomes "npx bana-data-layer status --stack x". */
export function forPackage(text: string): string {
  return text
    .replaceAll(/^(Usage: npm .*)\[-- (.*)\]$/gm, "$1$2")
    .replaceAll(script, (_, command: string) => `npx bana-data-layer ${command}`);
}

/** Changes whatever this process prints from now on. */
export function printForPackage(): void {
  for (const stream of [process.stdout, process.stderr]) {
    const write = stream.write.bind(stream) as (text: unknown, ...rest: unknown[]) => boolean;
    stream.write = (text: unknown, ...rest: unknown[]) =>
      write(typeof text === "string" ? forPackage(text) : text, ...rest);
  }
}
