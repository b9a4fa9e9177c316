/** What a takeover would drop, and how the user accepts that. */
import type { LiveObject, ObjectReference } from "../../../kubernetes/client/api.ts";
import { shellWord } from "../../../settings/shell-word.ts";

export interface Difference {
  readonly object: LiveObject;
  /** Identifies it within the object, such as `container send-wal`. Has no comma, and no value that may be secret. */
  readonly name: string;
  /** What happens, and how to prevent it. */
  readonly advice?: string | undefined;
  /** Data would be lost, so the user cannot accept it. */
  readonly losesData?: boolean;
}

/** Lists the differences of an object that may be dropped. Unlike a change of its pods, an annotation restarts nothing. */
const acceptance = "bana.data/takeover-drops";

export const titleOf = ({ kind, metadata: { namespace, name } }: ObjectReference): string =>
  `${kind} ${namespace === undefined ? "" : `${namespace}/`}${name}`;

export const kubectl = (...words: readonly string[]): string => `\`kubectl ${words.map(shellWord).join(" ")}\``;

/** The arguments by which kubectl finds an object. */
export const argumentsFor = ({ kind, metadata: { namespace, name } }: ObjectReference): string[] => [
  kind.toLowerCase(),
  name,
  ...(namespace === undefined ? [] : ["--namespace", namespace]),
];

export const acceptedOf = ({ metadata }: LiveObject): string[] =>
  metadata.annotations?.[acceptance]?.split(",").map((name) => name.trim()) ?? [];

/** The command by which the user accepts differences, in addition to those accepted so far. */
export const acceptCommand = (object: LiveObject, names: readonly string[]): string =>
  kubectl(
    "annotate",
    ...argumentsFor(object),
    "--overwrite",
    `${acceptance}=${[...acceptedOf(object), ...names].join(",")}`,
  );

function linesOf(object: LiveObject, differences: readonly Difference[]): string[] {
  const unique = [...new Map(differences.map((each) => [each.name, each])).values()];
  const names = unique.filter(({ losesData }) => !losesData).map(({ name }) => name);
  return [
    `  ${titleOf(object)}`,
    ...unique.map(({ name, advice }) => `    - ${name}${advice === undefined ? "" : `: ${advice}`}`),
    ...(names.length === 0 ? [] : [`    To accept: ${acceptCommand(object, names)}`]),
  ];
}

/** Undefined if the user has accepted them all. */
export function refusalOf(differences: readonly Difference[]): string | undefined {
  const open = differences.filter(({ object, name, losesData }) => losesData || !acceptedOf(object).includes(name));
  if (open.length === 0) return undefined;
  const objects = new Map(open.map(({ object }) => [titleOf(object), object]));
  return [
    "The takeover would drop the following, which is neither in the specification nor in the settings. Nothing was changed. " +
      "Keep each item as its line says, or remove it, or accept its loss; then run the preview again. " +
      'See docs/existing-layer.md, "Differences from the specification".',
    ...[...objects].flatMap(([title, object]) =>
      linesOf(
        object,
        open.filter((each) => titleOf(each.object) === title),
      ),
    ),
  ].join("\n");
}
