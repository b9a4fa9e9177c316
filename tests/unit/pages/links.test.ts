import { expect, test } from "@jest/globals";
import { existsSync, readdirSync, readFileSync } from "node:fs";
import path from "node:path";
import { problemKinds } from "../../../components/contract/problems/index.ts";

const project = path.resolve(import.meta.dirname, "../../..");

const read = (file: string) => readFileSync(path.join(project, file), "utf8");

const filesIn = (folder: string) =>
  readdirSync(path.join(project, folder), { recursive: true, encoding: "utf8" })
    .filter((file) => !file.includes("node_modules"))
    .map((file) => path.join(folder, file));

const pages = [
  ...["README.md", "CHANGELOG.md", "SECURITY.md", "CONTRIBUTING.md"],
  ...["tools/local/README.md", "tools/plugins/README.md", "policies/README.md"],
  ...filesIn("docs").filter((file) => file.endsWith(".md")),
];

/** A page without its code blocks. */
const textOf = (page: string) => read(page).replaceAll(/^ *```[^]*?^ *```$/gm, "");

const titlesOf = (page: string) => [...textOf(page).matchAll(/^#+ (.+)$/gm)].map(([, title = ""]) => title);

/** The anchor of a section, as GitHub and GitLab make it. */
const anchorOf = (title: string) =>
  title
    .toLowerCase()
    .replaceAll(/[^\p{L}\p{N}_ -]/gu, "")
    .replaceAll(" ", "-");

/** A section that has moved leaves a link with its title behind. */
const leadsTo = (page: string, title: string) =>
  titlesOf(page).includes(title) || textOf(page).includes(`\n- [${title}](`);

test.each(pages)("the links in %s lead to a file, and to a section of it", (page) => {
  const links = [...textOf(page).matchAll(/\]\(([^)\s]+)\)/g)].map(([, link = ""]) => link);
  const broken = links.filter((link) => {
    if (/^[a-z]+:/.test(link)) return false;
    const [file = "", anchor] = link.split("#");
    const target = file === "" ? page : path.join(path.dirname(page), file);
    if (!existsSync(path.join(project, target))) return true;
    return anchor !== undefined && !titlesOf(target).map(anchorOf).includes(anchor);
  });
  expect(broken).toEqual([]);
});

test("the sections that messages and comments name exist", () => {
  const sources = ["components", "tools/launcher"].flatMap(filesIn).filter((file) => /\.(ts|sh|sql|py)$/.test(file));
  const named = sources.flatMap((file) => [...read(file).matchAll(/(docs\/[a-z-]+\.md), \\?"([^"\\]+)/g)]);
  expect(named.length).toBeGreaterThan(5);
  const missing = named.filter(([, page = "", title = ""]) => !leadsTo(page, title)).map(([text]) => text);
  expect(missing).toEqual([]);
});

test("the sections that `npm run status` links to exist", () => {
  const links = Object.values(problemKinds).map(({ link }) => link.split("#"));
  expect(links.filter(([page = "", anchor = ""]) => !titlesOf(page).map(anchorOf).includes(anchor))).toEqual([]);
});

/** Pages and sections that the messages of released versions name. Deployed stacks still print them: only add to this. */
const released: Readonly<Record<string, readonly string[]>> = {
  backups: ["The store", "A lost cluster"],
  capacity: [],
  clusters: ["Rights for previews", "Move to another StorageClass"],
  configuration: [],
  "existing-layer": [],
  install: [],
  "kafka-on-strimzi": [],
  monitoring: [],
  "move-postgresql": [],
  operations: [
    "A lost slot",
    "Move to another implementation",
    "Run several Typesense nodes",
    "When a volume is lost",
    "When the sort order has changed",
  ],
  operators: ["Remove", "Use an existing operator"],
  pooling: [],
  production: [],
  quickstart: [],
  search: [],
  specification: [],
  typesense: ["Run several Typesense nodes"],
};

test.each(Object.entries(released))("released messages still find %s.md and its sections", (name, titles) => {
  const page = `docs/${name}.md`;
  expect(pages).toContain(page);
  expect(titles.filter((title) => !leadsTo(page, title))).toEqual([]);
});

test("the runbook links of released alerts still find their sections", () => {
  const anchors = [
    "a-failed-job",
    "a-full-volume",
    "an-expired-certificate",
    "backups-are-too-old",
    "change-data-capture-is-silent",
    "consumer-lag",
    "first-look",
    "kafka-without-a-majority",
    "metrics-are-missing",
    "postgresql-is-down",
    "postgresql-keeps-wal",
    "redis-refuses-writes",
    "search-is-behind",
    "too-many-connections",
    "typesense-without-a-leader",
  ];
  expect(titlesOf("docs/on-call.md").map(anchorOf)).toEqual(expect.arrayContaining(anchors));
});
