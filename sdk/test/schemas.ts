// The messages, hooks and gateway actions of schema/, beside their entries in the table of messages.

import { readdirSync, readFileSync } from "node:fs";

export type Entry = { name: string; plain?: boolean; fields?: Record<string, string>; accepts?: string[] };

type Schema = {
  $ref?: string;
  type?: string | string[];
  enum?: string[];
  items?: Schema | Schema[];
  properties?: Record<string, Schema>;
  definitions?: Record<string, Schema>;
} & Partial<Record<"oneOf" | "anyOf" | "allOf", Schema[]>>;

/** `steps` is the field's path, with a 0 for each list on the way. */
export type Field = { path: string; steps: (string | 0)[]; type: string };
export type Described = { contract: string; group: string; message: string; fields: Field[] };

export const readText = (path: string): string =>
  readFileSync(new URL(`../../${path}`, import.meta.url), "utf8");
const read = (path: string) => JSON.parse(readText(path));

export const TABLE: Record<string, Record<string, Entry>> = read(
  "packages/mars-types/meanings/messages.json",
);

/** Numbers in strings, and asset ids. */
const NO_TEXT = /^(Uint|Int|Decimal|SignedDecimal|AssetBase)/;

const alternatives = ({ oneOf = [], anyOf = [], allOf = [] }: Schema) => [...oneOf, ...anyOf, ...allOf];

function stringsOf(root: Schema, schema: Schema, steps: Field["steps"] = [], types: string[] = []): Field[] {
  const type = types.at(-1) ?? "String";
  const field = { path: steps.filter((step) => step !== 0).join("."), steps, type };
  const name = schema.$ref?.split("/").at(-1);
  if (name !== undefined) {
    if (name.startsWith("CosmosMsg")) return [{ ...field, type: "CosmosMsg" }];
    if (NO_TEXT.test(name) || types.includes(name)) return [];
    return stringsOf(root, root.definitions?.[name] ?? {}, steps, [...types, name]);
  }
  return [
    ...([schema.type].flat().includes("string") && !schema.enum ? [field] : []),
    ...alternatives(schema).flatMap((each) => stringsOf(root, each, steps, types)),
    ...[schema.items ?? []].flat().flatMap((item) => stringsOf(root, item, [...steps, 0], types)),
    ...Object.entries(schema.properties ?? {}).flatMap(([key, each]) =>
      stringsOf(root, each, [...steps, key], types),
    ),
  ];
}

/** The variants of an enum with their bodies. Anything else is one nameless message. */
function variantsOf(schema: Schema): [name: string, body: Schema][] {
  if (alternatives(schema).length === 0) return [["", schema]];
  return alternatives(schema).flatMap(
    (variant) =>
      variant.enum?.map((word): [string, Schema] => [word, {}]) ?? Object.entries(variant.properties ?? {}),
  );
}

const protocol = read("schema/protocol.json");

function messagesIn(file: string): Described[] {
  const contract = file.replace(/^mars-|(-cw20)?\.json$/g, "");
  const group = file.includes("-cw20") ? "token" : contract;
  const describe = (prefix: string, root: Schema, schema = root) =>
    variantsOf(schema).map(([name, body]) => {
      const message = [prefix, name].filter(Boolean).join(".");
      // An order's actions have entries of their own.
      const isAction = ({ steps }: Field) => contract === "gateway" && steps[0] === "action";
      return { contract, group, message, fields: stringsOf(root, body).filter((field) => !isAction(field)) };
    });
  const hooks = protocol.receive[file.replace(".json", "")];
  const memo = protocol.memo[file.replace(".json", "")];
  return [
    ...describe("", read(`schema/${file}`).execute),
    ...(hooks ? describe("hook", hooks) : []),
    ...(memo ? describe("action", memo, memo.definitions.Action) : []),
  ];
}

export const MESSAGES: Described[] = readdirSync(new URL("../../schema/", import.meta.url))
  .filter((file) => file !== "protocol.json")
  .flatMap(messagesIn);

export const entryOf = ({ group, message }: Described): Entry | undefined =>
  TABLE[group]?.[message] ?? TABLE["*"]?.[message];
