// Checks packages/mars-types/meanings/parameters.json against schema/, and writes docs/reference/parameters.md from it.
//
//   usage: node app/tools/parameters.mjs [--check]
//
// The table lists the parameters of each contract, and under `*` those that contracts share. An entry has:
//
//   fields   suffixes of the paths where it occurs; a path starts with a message name, or with `config`
//   label    its name for voters
//   effect   one sentence
//   range    optional: its limits, where schema/protocol.json has none or only those for the default values
//
// Units come from units.json.

import assert from "node:assert/strict";
import { readdirSync } from "node:fs";
import { role } from "../../sdk/tools/types.mjs";
import { publish, ROOT, read } from "./reference.mjs";
import { shapes } from "./shapes.mjs";

/** @typedef {import("../src/proposal/parameters").Parameter} Parameter */
/** @typedef {import("../src/proposal/shapes").Shape} Shape */
/** @typedef {{ contract: string, path: string, shape: Shape }} Field */

/** @type {Record<string, Parameter[]>} */
const TABLE = read("packages/mars-types/meanings/parameters.json");
/** @type {Record<string, Record<string, string[]>>} */
const UNITS = read("packages/mars-types/meanings/units.json");
const BOUNDS = read("schema/protocol.json").bounds;

/** Messages that change settings, as opposed to one-time actions such as spending. */
const SETTERS = /^((set|update|register|list|lower|ramp|plan|reserve)_|reschedule)/;
/** Ownership transfers, a shop's own settings, and two cw20 messages that the tokens always reject. */
const NOT_SETTERS = /^update_(ownership|merchant|minter|marketing)\b/;
/** Fields that only select what a message applies to. */
const SELECTORS = /^\w+\.(asset|pool|swap|denom|drop|channel|token|pools\.pool|limits\.asset_caps\.asset)$/;

/** @type {Record<string, string>} */
const UNIT_NAMES = {
  bps: "basis points",
  duration: "seconds",
  time: "Unix time",
  number: "number",
  usd: "µUSD",
  usdm: "uusdm",
  xms: "uxms",
  lp: "LP base units",
  "of:asset": "base units",
  "of:token": "base units",
  whole_usd: "USD",
  whole_xms: "XMS",
  AssetBase: "asset",
  HexBinary: "hex",
  boolean: "true or false",
  string: "address",
  name: "text",
};

const INTRODUCTION = `# Parameters

<!-- Generated from packages/mars-types/meanings/parameters.json by \`scripts/generate parameters\`. -->

This page lists the settings that the MarsDAO can change by [proposal](../protocol/governance.md).
\`marsd\` and the web app show voters the same labels and descriptions. To see the current values,
query the contract, for example with \`marsd query treasury config\`.

A field that starts with \`params\` is set by the contract's \`update_params\` message, or on its own
by the MarsDAO's \`patch_params\`. Any other field starts with the name of its message.

Write each value in the unit shown. A basis point is 0.01%, so an exit fee of 0.05% is \`5\`. One
uusdm, uxms or µUSD is a millionth of a USDM, XMS or dollar. The contract rejects a value outside
the range. The [glossary](glossary.md) explains the terms.
`;

/** @type {Record<string, string>} */
const NOTES = {
  swap: "The defaults apply to new pools only. The pool creation fee is at most 10,000 whole tokens.",
  "fixed-income": `A maturity keeps the \`params\` that it opened with. There are two exceptions: a lower maximum LTV
applies to all new debt, and the reserve target applies to all maturities.

The maximum LTV can range from 10% up to 85% for stablecoins, 70% for digital gold and 65% for
layer-1 coins. Their liquidation thresholds can be at most 90%, 85% and 80%.`,
  "*": "Each contract that has a guardian stores its own.",
};

/** @type {(contract: string, shape: Shape | undefined, path: string[]) => Field[]} */
function leaves(contract, shape, path) {
  if (!shape || shape.kind === "unknown") return [];
  if (shape.item) return leaves(contract, shape.item, path);
  const children = shape.type === "AssetBase" ? [] : Object.entries(shape.fields ?? {});
  if (children.length === 0) return [{ contract, path: path.join("."), shape }];
  return children.flatMap(([name, child]) => leaves(contract, child, [...path, name]));
}

const FIELDS = readdirSync(new URL("schema/", ROOT))
  .filter((file) => file !== "protocol.json")
  .flatMap((file) => {
    const { execute, responses } = read(`schema/${file}`);
    const config = shapes({ execute: responses?.config }).execute;
    return [
      ...leaves(role(file), shapes({ execute }).execute, []),
      ...leaves(role(file), config, ["config"]),
    ];
  });
const SETTINGS = FIELDS.filter(
  ({ path }) => SETTERS.test(path) && !NOT_SETTERS.test(path) && !SELECTORS.test(path),
);

/** @type {(field: Field, contract: string, suffixes: string[]) => boolean} */
const matches = (field, contract, suffixes) =>
  ["*", field.contract].includes(contract) && suffixes.some((each) => `.${field.path}`.endsWith(`.${each}`));

/**
 * The longest suffix decides; on a tie, the contract's own.
 * @type {(field: Field) => string}
 */
function unitOf({ contract, path, shape }) {
  const units = [contract, "*"].flatMap((key) => Object.entries(UNITS[key] ?? {}));
  const suffixes = path.split(".").map((_, from, names) => names.slice(from).join("."));
  const [found] = suffixes.flatMap((suffix) => units.filter(([, all]) => all.includes(suffix)));
  return found?.[0] ?? shape.type ?? (path.endsWith(".name") ? "name" : shape.kind);
}

/** @type {(field: Field) => string | undefined} */
const unitName = (field) =>
  field.shape.words?.map((word) => `\`${word}\``).join(", ") || UNIT_NAMES[unitOf(field)];

/** @returns {Generator<string>} */
function* problems() {
  const entries = Object.entries(TABLE).flatMap(([contract, all]) =>
    all.map((each) => ({ contract, ...each })),
  );
  for (const field of SETTINGS) {
    const { length } = entries.filter(({ contract, fields }) => matches(field, contract, fields));
    if (length !== 1) yield `${field.contract} ${field.path} has ${length} entries in parameters.json`;
    if (!unitName(field)) yield `${field.contract} ${field.path} has no unit in units.json`;
  }
  for (const { contract, fields, label, effect } of entries) {
    if (!label || !/^[A-Z](?!.*\. ).*\.$/.test(effect))
      yield `${contract} ${fields} needs a label and one sentence`;
    if (!SETTINGS.some((field) => matches(field, contract, fields)))
      yield `no message sets ${contract} ${fields}`;
    for (const suffix of fields) {
      if (!FIELDS.some((field) => matches(field, contract, [suffix])))
        yield `${contract} has no field ${suffix}`;
    }
  }
}

/** @type {(limit: string, unit: string) => string} */
function formatLimit(limit, unit) {
  const value = Number(limit);
  if (unit === "bps") return `${value / 100}%`;
  if (["usd", "usdm", "xms"].includes(unit))
    return `${(value / 1e6).toLocaleString("en")} ${unit.toUpperCase()}`;
  if (unit !== "duration") return value.toLocaleString("en");
  const periods = Object.entries({ day: 86_400, hour: 3_600, minute: 60 });
  const [name, seconds] = periods.find(([, length]) => value % length === 0) ?? ["second", 1];
  return `${value / seconds} ${name}${value === seconds ? "" : "s"}`;
}

/** @type {(contract: string, parameter: Parameter) => string} */
function row(contract, { fields, label, effect, range }) {
  // The sources within a guarded price source have the same fields again.
  const found = SETTINGS.filter(
    (each) => matches(each, contract, fields) && !each.path.includes("guarded.sources"),
  );
  const names = new Set(found.map(({ path }) => `\`${path.replace("update_params.", "")}\``));
  const first = found[0] ?? assert.fail(`no message sets ${contract} ${fields}`);
  const limits = range ?? BOUNDS[`mars-${contract}`]?.[first.path.replace("update_params.params.", "")];
  const ends = limits ? [limits.min, limits.max].map((limit) => formatLimit(limit, unitOf(first))) : [];
  return `| **${label}** (${[...names].join(", ")}) | ${effect} | ${unitName(first)} | ${ends.join(" to ")} |`;
}

/** @type {(entry: [string, Parameter[]]) => string} */
function section([contract, parameters]) {
  const title =
    contract === "*" ? "Guardian" : contract.charAt(0).toUpperCase() + contract.slice(1).replace("-", " ");
  const used = parameters.filter(({ label }) => !label.endsWith("(unused)"));
  const rows = used.map((parameter) => row(contract, parameter));
  const table = ["| Parameter | Effect | Unit | Range |", "|---|---|---|---|", ...rows].join("\n");
  return `${[`## ${title}`, NOTES[contract], table].filter(Boolean).join("\n\n")}\n`;
}

publish("docs/reference/parameters.md", [...problems()], () =>
  [INTRODUCTION, ...Object.entries(TABLE).map(section)].join("\n"),
);
