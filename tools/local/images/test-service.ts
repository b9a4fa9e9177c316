import { type Image, PATH } from "./image.ts";
import { nodeLibraries } from "./node-js.ts";

const HOME = "/app";
const bun = `${HOME}/node_modules/@oven/bun-linux-${process.arch === "arm64" ? "aarch64" : process.arch}/bin/bun`;

/** What BANA's services run on: Bun, IGNIS and Drizzle. Only their test builds it. */
export const testService: Image = {
  reference: "local.bana/test-service:1",
  upstream: "docker.io/oven/bun:1.3.14",
  filesystem: {
    debian: { suite: "trixie", packages: nodeLibraries },
    npm: { [HOME]: "test-service" },
    users: [{ name: "bun", uid: 1000, home: "/tmp", shell: "/bin/sh" }],
    // As in the upstream image, Bun stands in for Node.
    links: { "/usr/local/bin/bun": bun, "/usr/local/bin/node": bun },
  },
  config: { user: "bun", command: ["bun"], workingDirectory: HOME, env: { PATH } },
};
