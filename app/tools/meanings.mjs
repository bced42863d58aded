// Checks errors.json and omitted.json in packages/mars-types/meanings against schema/, and writes
// docs/reference/meanings.md from them.
//
//   usage: node app/tools/meanings.mjs [--check]

import { readdirSync } from "node:fs";
import { role } from "../../sdk/tools/types.mjs";
import { publish, ROOT, read } from "./reference.mjs";
import { shapes } from "./shapes.mjs";

/** @typedef {import("../src/proposal/shapes").Shape} Shape */
/** @typedef {{ unit?: string, hint?: string, unit_if?: Record<string, string>, hint_at?: Record<string, string>, in?: Record<string, Meaning> }} Meaning */

/** @type {Record<string, Meaning>} */
const ERRORS = read("packages/mars-types/meanings/errors.json");
/** @type {Record<string, Record<string, string>>} */
const OMITTED = read("packages/mars-types/meanings/omitted.json");
const { receive, refusals } = read("schema/protocol.json");
const FILES = readdirSync(new URL("schema/", ROOT)).filter((file) => file !== "protocol.json");

/** @type {Record<string, string>} */
const UNITS = {
  usd: "Millionths of a dollar",
  usdm: "Millionths of a USDM, or of a note",
  xms: "Millionths of an XMS",
  token: "Millionths of a USDM or XMS, whichever the call is about",
  paid: "Base units of the asset that the caller pays",
  received: "Base units of the asset that the caller receives",
  input: "The unit of the rejected input",
  bps: "Basis points",
  duration: "Seconds",
  time: "Unix time",
  day: "The Unix time of a maturity",
  number: "A count or a price, unless the message names a unit",
  text: "A name, an id or an address",
};

/**
 * The paths of the optional fields that have no default in the schema.
 * @type {(shape: Shape | undefined, path: string[]) => string[]}
 */
function optionalFields(shape, path) {
  if (shape === undefined || shape.type === "CosmosMsg") return [];
  return [
    ...(shape.optional && shape.default == null ? [path.join(".")] : []),
    ...optionalFields(shape.item, path),
    ...Object.entries(shape.fields ?? {}).flatMap(([name, field]) => optionalFields(field, [...path, name])),
  ];
}

const OPTIONAL = FILES.flatMap((file) =>
  Object.values(shapes({ ...read(`schema/${file}`), receive: receive[file.replace(".json", "")] }))
    .flatMap((shape) => optionalFields(shape, []))
    .map((path) => ({ contract: role(file), path })),
);
const OMISSIONS = Object.entries(OMITTED).flatMap(([contract, fields]) =>
  Object.entries(fields).map(([path, meaning]) => ({ contract, path, meaning })),
);
const CODES = Object.entries(ERRORS).flatMap(([code, general]) =>
  Object.entries({ "": {}, ...general.in }).map(([contract, own]) => ({
    code,
    contract,
    ...general,
    ...own,
  })),
);

/** @returns {Generator<string>} */
function* problems() {
  for (const code of Object.keys(refusals)) if (!ERRORS[code]) yield `${code} has no entry in errors.json`;
  for (const { code, contract, unit, hint } of CODES) {
    if (!refusals[code]) yield `there is no error code ${code}`;
    if (contract && !FILES.map(role).includes(contract)) yield `there is no contract ${contract}`;
    if (!unit || !UNITS[unit] || !hint)
      yield `${code} needs a hint and one of the units ${Object.keys(UNITS)}`;
  }
  for (const { contract, path } of OPTIONAL) {
    if (!(OMITTED[contract]?.[path] ?? OMITTED["*"]?.[path]))
      yield `${contract} ${path} has no entry in omitted.json`;
  }
  for (const { contract, path } of OMISSIONS) {
    if (!OPTIONAL.some((field) => field.path === path && ["*", field.contract].includes(contract)))
      yield `${contract} has no optional field ${path}`;
  }
}

/** @type {(head: string[], rows: string[][]) => string} */
const table = (head, rows) =>
  [head, head.map(() => "---"), ...rows].map((row) => `| ${row.join(" | ")} |`).join("\n");

const units = Object.entries(UNITS).map(([unit, meaning]) => [`\`${unit}\``, meaning]);
const codes = CODES.map(({ code, contract, unit, hint, unit_if = {}, hint_at = {} }) => [
  `\`${code}\`${contract && ` in ${contract}`}`,
  [
    `\`${unit}\``,
    ...Object.entries(unit_if).map(([text, own]) => `\`${own}\` if the message has \`${text}\``),
  ].join("; "),
  [hint, ...Object.entries(hint_at).map(([limit, own]) => `If the limit is \`${limit}\`: ${own}`)].join(" "),
]);
const fields = OMISSIONS.map(({ contract, path, meaning }) => [
  contract.replace("*", "any"),
  `\`${path}\``,
  meaning,
]);

const PAGE = `# Errors and omitted fields

<!-- Generated from packages/mars-types/meanings by \`scripts/generate parameters\`. -->

\`marsd\`, \`mars-sdk\` and the web app take their units and wording from the tables on this page.

## Error codes

A contract's error has a code, a message, the rejected value and its limit. \`marsd explain CODE\`
describes the rule behind a code.

${table(["Code", "Unit", "Hint"], codes)}

The unit applies to the numbers in both the value and the limit:

${table(["Unit", "Meaning"], units)}

## Omitted fields

A field that is left out or \`null\` has this meaning. Its path starts with the name of its message.

${table(["Contract", "Field", "When omitted"], fields)}
`;

publish("docs/reference/meanings.md", [...problems()], () => PAGE);
