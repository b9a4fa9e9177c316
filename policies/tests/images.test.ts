import { adopted, blocking } from "./adopting.ts";
import { just, podWith } from "./checking.ts";
import { restrictedContainer, type Json } from "./support.ts";

const running = (image: string) => [podWith({ containers: [{ ...restrictedContainer, image }] })];
const allowing = (registry: string, exemptions: Json = {}) =>
  just("allowed-registries", { registries: [registry] }, exemptions);
const official = [
  "nginx",
  "library/nginx",
  "docker.io/nginx",
  "docker.io/library/nginx",
  "index.docker.io/library/nginx",
  "registry-1.docker.io/nginx",
  "Docker.IO:443/nginx",
];

describe.each(official)("%s", (name) => {
  test("is allowed by each spelling of its repository and registry", () => {
    for (const registry of [...official, "docker.io/library/*", "docker.io/library/", "index.docker.io"])
      expect([registry, blocking(running(`${name}:1`), allowing(registry))]).toEqual([registry, []]);
  });

  test("is covered by exemptions and baselines that spell it differently", () => {
    for (const other of official) {
      for (const exemption of [{ images: [`${other}:*`] }, { images: [other] }])
        expect(blocking(running(`${name}:latest`), just("image-tag", {}, { list: [exemption] }))).toEqual([]);
      expect(blocking(running(name), adopted(running(other), just("image-tag")))).toEqual([]);
      expect(blocking(running(name), adopted(running(other), allowing("own.example")))).toEqual([]);
    }
    const list = [{ value: "docker.io/nginx" }];
    expect(blocking(running(name), allowing("own.example", { list }))).toEqual([]);
  });
});

test("an entry of version 0.5 has the spelling of its image, and still accepts it", () => {
  const object = { namespace: "shop", kind: "Pod", name: "web", provider: "default" };
  const baseline = [{ ...object, control: "allowed-registries", container: "app", value: "index.docker.io/nginx" }];
  expect(blocking(running("index.docker.io/nginx:1"), allowing("own.example", { baseline }))).toEqual([]);
});

test.each([
  ["own.example/", "own.example/app:1", true],
  ["own.example", "OWN.example:443/app:1", true],
  ["Own.Example:443", "own.example/app:1", true],
  ["own.example", "own.example:5000/app:1", false],
  ["own.example/", "own.example.org/app:1", false],
  ["own.example", "docker.io/own.example/app:1", false],
  ["own.example", "docker.io/library/own.example:1", false],
  ["acme*", "acme-fans/app:1", false],
  ["registry.*", "nginx:1", false],
  ["*.docker.io", "index.docker.io/acme/app:1", true],
  ["*.gcr.io", "eu.gcr.io/x/y:1", true],
  ["*.gcr.io", "example.com/x.gcr.io/y:1", false],
  ["*.gcr.io", "example.com/x.gcr.io:1", false],
  ["*.gcr.io/y", "example.com/x.gcr.io/y:1", false],
  ["*.gcr.io/*/y", "eu.gcr.io/a/b/y:1", true],
  ["*/acme", "example.com/other/acme/y:1", false],
  ["*", "nginx:1", true],
  ["ubuntu", "ubuntu/squid:1", false],
  ["ubuntu/", "ubuntu/squid:1", true],
  ["docker.io/ubuntu", "ubuntu/squid:1", true],
  ["docker.io/library/*", "docker.io/acme/nginx:1", false],
  ["docker.io/acme", "docker.io/library/acme/app:1", false],
])("%s and %s: allowed is %s", (registry, image, isAllowed) => {
  expect(blocking(running(image), allowing(registry))).toEqual(isAllowed ? [] : ["allowed-registries"]);
});

test.each([
  ["*.gcr.io/*", "eu.gcr.io/x/y", true],
  ["*.gcr.io/*", "example.com/x.gcr.io/y", false],
  ["*", "example.com/team/app", true],
  ["*/app:*", "example.com/team/app:latest", true],
  ["*nginx*", "example.com/team/nginx", true],
  ["my.app:*", "my.app:latest", true],
])("an exemption for %s and %s: covered is %s", (pattern, image, isCovered) => {
  for (const exemption of [{ images: [pattern] }, { value: pattern }])
    expect(blocking(running(image), just("image-tag", {}, { list: [exemption] }))).toEqual(
      isCovered ? [] : ["image-tag"],
    );
});

test.each<[string, (image: string) => Json]>([
  ["an init container", (image) => ({ initContainers: [{ name: "a", image }] })],
  ["an ephemeral container", (image) => ({ ephemeralContainers: [{ name: "a", image }] })],
  ["a volume", (reference) => ({ volumes: [{ name: "a", image: { reference } }] })],
])("the image of %s is checked, and can be exempted", (_, specWith) => {
  const config = { ...allowing("registry.example"), "image-tag": "mandatory" } as const;
  expect(blocking([podWith(specWith("registry.example/data:1"))], config)).toEqual([]);
  const foreign = [podWith(specWith("data"))];
  expect(blocking(foreign, config)).toEqual(["image-tag", "allowed-registries"]);
  expect(
    blocking(foreign, {
      ...config,
      exemptions: { enforcementLevel: "advisory", list: [{ images: ["data"], reason: "r" }] },
    }),
  ).toEqual([]);
});

test.each(["own.example/x:", "own.example/x@", "own.example/x:@"])("%s is an image without a tag", (image) => {
  expect(blocking(running(image), just("image-tag"))).toEqual(["image-tag"]);
  expect(blocking(running(image), just("image-tag", {}, { list: [{ images: ["own.example/x"] }] }))).toEqual([]);
});
