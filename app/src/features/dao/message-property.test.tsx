// Two messages that a contract reads differently are never shown alike. The messages are made from the published
// schemas, not from the app's digest of them, and each has one spelling: if two differ as JSON, they differ in meaning.

import { readdirSync, readFileSync } from "node:fs";
import { encodeMessage } from "mars-sdk/wire";

import { expect, test } from "vitest";

import { isFaulty, readMessage } from "../../proposal/read";
import { execute } from "../../test/messages";
import { network } from "../../test/network";
import { textOf } from "../../test/render";
import { Message } from "./message";

type Schema = {
  $ref?: string;
  type?: string | string[];
  format?: string;
  enum?: string[];
  items?: Schema;
  maxItems?: number;
} & { [key in "allOf" | "anyOf" | "oneOf"]?: Schema[] } & {
  [key in "properties" | "definitions"]?: Record<string, Schema>;
};

const folder = new URL("../../../../schema/", import.meta.url);
const load = (file: string) => JSON.parse(readFileSync(new URL(file, folder), "utf8"));

const TEXTS = [
  ...[
    "",
    "none",
    "empty list",
    "USDC",
    "uusdc",
    "mars1xms",
    "treasury",
    "the treasury contract",
    "mars1treasury",
  ],
  ...["a b", "a  b", "a\nb", "a\\nb", "a\u00a0b", "a b\u200b", "\u202ea b", '"a b"'],
];
const NUMBERS = [
  0,
  1,
  255,
  10_000,
  10_001,
  604_800,
  604_801,
  1_811_808_000,
  1_811_808_001,
  2 ** 53 - 2,
  2 ** 53 - 1,
];
const STRINGS: Record<string, string[]> = {
  Uint128: ["0", "1", "1000000", "1000001", `${2n ** 128n - 2n}`, `${2n ** 128n - 1n}`],
  Uint64: ["0", "1", "1000000000", `${2n ** 64n - 2n}`, `${2n ** 64n - 1n}`],
  Decimal: ["0", "1", "1.000000000000000001"],
  HexBinary: ["", "00", "0000"],
  Binary: ["", "{}", "\xfe", "\xff", '{"poke":{}}', '{"cancel":{"id":1}}', '{"cancel":{"id":2}}'].map(
    (text) => btoa(text),
  ),
};

let state = 0;
function pick<T>(values: T[]): T {
  state = (state * 48_271) % 2_147_483_647;
  return values[state % values.length] as T;
}

/** A random value, with all its neighbors that differ in one place. A `patch` may omit fields. */
function values(schema: Schema, root: Schema, patch = false, above: string[] = []): unknown[] {
  const of = (inner: Schema, partial = patch) => values(inner, root, partial, above);
  const name = schema.$ref?.split("/").pop();
  if (name !== undefined) {
    if (above.filter((each) => each === name).length === 2) return [];
    return STRINGS[name] ?? values(root.definitions?.[name] ?? {}, root, patch, [...above, name]);
  }
  const choices = schema.oneOf ?? schema.anyOf ?? schema.allOf;
  if (choices)
    return choices.filter(({ properties }) => !properties?.patch_params).flatMap((each) => of(each));
  if (Array.isArray(schema.type)) return schema.type.flatMap((type) => of({ ...schema, type }));
  switch (schema.type) {
    case "null":
      return [null];
    case "boolean":
      return [false, true];
    case "string":
      return schema.enum ?? TEXTS;
    case "integer":
      return NUMBERS.filter((number) => number < 2 ** Number(schema.format?.slice(4)));
    case "array": {
      const items = of(schema.items ?? {}, false);
      if (items.length === 0) return [[]];
      const base = Array.from({ length: schema.maxItems ?? 2 }, () => pick(items));
      const shorter = schema.maxItems ? [] : [[], base.slice(1)];
      return [base, base.toReversed(), ...shorter, ...items.map((item) => base.with(-1, item))];
    }
    case "object": {
      const fields = Object.entries(schema.properties ?? {}).map(([key, field]) => ({ key, all: of(field) }));
      const base = Object.fromEntries(fields.map(({ key, all }) => [key, pick(all)]));
      return [
        base,
        ...fields.flatMap(({ key, all }) =>
          (patch ? [...all, undefined] : all).map((value) => ({ ...base, [key]: value })),
        ),
      ];
    }
  }
  throw new Error(`no values for ${JSON.stringify(schema)}`);
}

const hooks: Record<string, Schema> = load("protocol.json").receive;

test.each(readdirSync(folder).filter((file) => file !== "protocol.json"))("%s", (file) => {
  state = 20_261_227;
  const contract = file.replace(/^mars-|-cw20|\.json$/g, "");
  const address = `mars1${contract}`;
  const root: Schema = load(file).execute;
  const hook = hooks[file.replace(".json", "")];
  const { Params, CosmosMsg_for_Empty: chain } = root.definitions ?? {};
  const messages = [
    ...values(root, root).map((body) => execute(contract, body as object)),
    ...(hook ? values(hook, hook) : []).map((body) =>
      execute("xms", { send: { contract: address, amount: "1", msg: encodeMessage(body as object) } }),
    ),
    ...(Params ? values(Params, root, true) : []).map((params) =>
      execute("governance", { patch_params: { contract: address, params } }),
    ),
    ...(chain ? values(chain, root) : []),
  ];
  const seen = new Map<string, string>();
  let decoded = 0;
  for (const json of new Set(messages.map((message) => JSON.stringify(message)))) {
    const reading = readMessage({ network, pools: new Map([["mars1lp", 1]]) }, JSON.parse(json));
    const text = textOf(<Message reading={reading} earlier={[]} open />, { answers: {}, now: 0 }).replace(
      /\p{Cf}/gu,
      "",
    );
    expect(seen.get(text) ?? json, text).toBe(json);
    seen.set(text, json);
    if (!isFaulty(reading)) decoded++;
  }
  // Showing everything raw would pass otherwise. Only the random bytes of inner messages do not fit their types.
  expect(decoded).toBeGreaterThan(seen.size * 0.7);
});
