import { readFileSync } from "node:fs";
import { expect, test } from "vitest";
import table from "../../../packages/mars-types/meanings/settings.json";
import vectors from "../../../tests/vectors/settings.json";
import { shapes } from "../../tools/shapes.mjs";
import { Message } from "../features/dao/message";
import { execute, read } from "../test/messages";
import { network } from "../test/network";
import { textOf } from "../test/render";
import { compare } from "./compare";
import type { Json } from "./json";
import type { Rule } from "./settings";
import { messagesOf, SHAPES, type Shape, shapeAt } from "./shapes";

/** The rows of the last message that have an old value. `responses` are by query name. */
function compared(messages: unknown[], responses: Json) {
  const readings = compare(network, messages.map(read), ({ shownAs }) => {
    const value = responses[Object.keys(shownAs.message as Json)[0] ?? ""];
    return value ? { value } : { error: "failed" };
  });
  return readings.at(-1)?.rows.filter(({ before }) => before !== undefined) ?? [];
}
const changes = (messages: unknown[], responses: Json) =>
  compared(messages, responses).map(({ before, text }) => `${before} → ${text}`.replace(/\s/g, " "));

test.each(vectors)("$name", ({ contract, messages, responses, changes }) => {
  // marsd counts from 0, and has its own way to write addresses and lists.
  const plain = (text = "") => text.replace(/the (\S+) contract|"/g, "$1").replace(/.*, .*/, "[$&]");
  const sent = messages.map((message) => execute(contract, message));
  const found = compared(sent, responses)
    .filter(({ before, text }) => before !== text)
    .map(({ path = [], before, text }) => {
      const [, ...parts] = path.map((part) => (typeof part === "number" ? part - 1 : part));
      return [parts.join("."), [plain(before), plain(text)]];
    });
  expect(Object.fromEntries(found)).toEqual(changes);
});

/** A value with every field set, the same in messages and responses. */
function sample({ kind, type, item, length = 1, fields = {}, words = [] }: Shape): unknown {
  if (item) return Array.from({ length }, () => sample(item));
  const entries = Object.entries(fields).map(([name, field]) => [name, sample(field)]);
  if (kind === "object") return Object.fromEntries(entries);
  if (kind === "choice") {
    const stable = entries.filter(([name]) => name === "stable");
    return entries.length > 0 ? Object.fromEntries([...stable, ...entries].slice(0, 1)) : words[0];
  }
  return kind === "boolean" || (kind === "integer" ? 7 : type === "HexBinary" ? "07" : "7");
}

function responsesOf(contract: string): Json {
  const name = ["usdm", "xms", "lp"].includes(contract) ? `${contract}-cw20` : `mars-${contract}`;
  const { responses } = JSON.parse(
    readFileSync(new URL(`../../../schema/${name}.json`, import.meta.url), "utf8"),
  );
  return Object.fromEntries(
    Object.keys(responses).map((query) => [
      query,
      sample(shapes({ execute: responses[query] }).execute as Shape),
    ]),
  );
}

const TABLE: Record<string, Record<string, Rule>> = table;
const entries = Object.keys(SHAPES).flatMap((contract) =>
  Object.entries<Rule>({
    update_params: { fields: { params: "" } },
    set_route: { fields: { cap: "", validators: "", threshold: "", router: "" } },
    ...TABLE["*"],
    ...TABLE[contract],
  })
    .map(([key, rule]) => ({ contract, key, name: key.replace(/\..*/, ""), rule }))
    .filter(({ key, name }) => TABLE[contract]?.[key] || name in messagesOf(contract)),
);

test.each(entries)("$contract $key shows old and new values", ({ contract, name, rule }) => {
  const message = execute(contract, { [name]: sample(shapeAt(contract, [name])) });
  const responses = responsesOf(contract);
  const rows = compared([message], responses);
  const fields = rule.members ? [rule.members] : Object.keys(rule.fields ?? {});
  expect(rows.flatMap(({ path }) => path)).toEqual(expect.arrayContaining(fields));
  const page = (open: boolean) =>
    textOf(<Message reading={read(message)} earlier={[]} open={open} />, {
      answers: { [contract]: responses },
      now: 0,
    });
  const shown = page(true);
  for (const { before, text } of rows) {
    expect(before).toBe(name === "remove_source" ? "7 USD" : text);
    const words = name === "update_params" ? `${rows.length} of them with the same` : `${before} → ${text}`;
    expect(shown).toContain(words.replace(/\s/g, " "));
  }
  expect(page(false)).not.toContain("→");
  expect(new Set(compared([message], {}).map(({ before }) => before))).toEqual(new Set(["unknown"]));
});

test("patches, whole parameters and lower_limits build on each other", () => {
  const patch = (params: Json) =>
    execute("governance", { patch_params: { contract: "mars1treasury", params } });
  const lower = (limits: Json) =>
    execute("treasury", { lower_limits: { limits: { asset_caps: [], ...limits } } });
  const whole = execute("treasury", { update_params: sample(shapeAt("treasury", ["update_params"])) });
  const budgets = [
    patch({ day_budget: { of_depth: 300 } }),
    lower({ day_budget: { of_depth: 200, of_user_owned: 1 } }),
  ];
  expect(changes(budgets, responsesOf("treasury"))).toEqual(["3 % → 2 %", "0.07 % → 0.01 %"]);
  expect(changes([lower({ mint_rate: 100 }), patch({ mint_limit: { rate: 0 } })], {})).toEqual(["1 % → 0 %"]);
  expect(changes([whole, lower({ spend_limit: 0 })], {})).toEqual(["0.07 % → 0 %"]);
});

test("a removed guardian is named, and is gone for the next message", () => {
  const guardian = { address: "mars1ada", sunset: 0 };
  const [remove, set] = [{}, { guardian }].map((set_guardian) => execute("oracle", { set_guardian }));
  expect(changes([remove], { config: { guardian } })[0]).toBe('"mars1ada" → none');
  expect(changes([remove, set], { config: { guardian } })[0]).toBe('none → "mars1ada"');
});

test("a value is unknown after a message that cannot be decoded", () => {
  const messages = ["+1", "0"].map((floor) => execute("fixed-income", { set_reserve_floor: { floor } }));
  expect(changes(messages, { reserve: { floor: "5" } })).toEqual(["unknown → 0 USDM"]);
});

test("migrations and admin changes", () => {
  const info = { "/cosmwasm.wasm.v1.Query/ContractInfo": { code_id: 3, admin: "mars1governance" } };
  const contract_addr = "mars1treasury";
  const migrate = { wasm: { migrate: { contract_addr, new_code_id: 9, msg: "e30=" } } };
  const update = { wasm: { update_admin: { contract_addr, admin: "mars1ada" } } };
  expect(changes([migrate], info)).toEqual(["3 → 9"]);
  expect(changes([update], info)).toEqual(['the governance contract → "mars1ada"']);
  expect(changes([update, { wasm: { clear_admin: { contract_addr } } }], info)).toEqual([
    '"mars1ada" → none',
  ]);
});
