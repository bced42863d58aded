import { encodeFields, encodeMessage, fromHex } from "mars-sdk/wire";
import { expect, test } from "vitest";
import { codeChecksum } from "../../proposal/chain-queries";
import { proposalQuery } from "../../proposal/proposal";
import { isFaulty, readMessage } from "../../proposal/read";
import { execute } from "../../test/messages";
import { network } from "../../test/network";
import { textOf } from "../../test/render";
import { Message } from "./message";

const read = (message: unknown) => readMessage({ network, pools: new Map([["mars1lp", 2]]) }, message);
const shown = (message: unknown) =>
  textOf(<Message reading={read(message)} earlier={[]} open />, { answers: {}, now: 0 });
const texts = (message: unknown) => read(message).rows.map(({ text }) => text);

test("amounts have their units, and attached coins are shown", () => {
  const spend = { asset: { native: "sats" }, amount: "150000001", recipient: "mars1staking" };
  const message = execute("treasury", { spend }, [{ denom: "uusdc", amount: "250000000000" }]);
  expect(texts(message)).toEqual(["250,000 USDC", "1.50000001 BTC", "BTC", "the staking contract"]);
  expect(shown(message)).toContain("is lost");
  expect(shown(execute("lp", { burn: { amount: "1" } }))).toMatch(/LP token of pool 2 .* 0\.000001 LP/);
});

test.each([
  [
    "vesting",
    { assign: { name: "team", grants: [{ account: `mars1${"q".repeat(38)}`, amount: "1" }] } },
    "a burn",
  ],
  ["vesting", { recover: { name: "team", amount: "1", to: "mars1swap" } }, "the swap contract. Anything"],
  [
    "swap",
    { update_config: { fee_collector: "mars17xpfvakm2amg962yls6f84z3kell8c5ldy6e7x" } },
    "chain itself",
  ],
  ["unlisted", { transfer: { recipient: "mars1xms", amount: "1" } }, "the xms contract. Anything"],
  ["xms", { send: { contract: "mars1swap", amount: "1", msg: btoa("{,") } }, "cannot check every recipient"],
])("voters are warned of a recipient in %s %j", (contract, message, warning) => {
  expect(shown(execute(contract, message))).toContain(warning);
});

test.each([
  [{ loss: { kind: "token" } }, "This is the address of a token."],
  [{ loss: { kind: "unknown" } }, "This looks like a contract."],
  [new Error("offline"), "The app cannot check this recipient."],
])("voters are told what the chain says of a long address: %j", (recipient, warning) => {
  const address = `mars1${"p".repeat(58)}`;
  const reading = read({ bank: { send: { to_address: address, amount: [] } } });
  const text = (loads: Record<string, unknown>) =>
    textOf(<Message reading={reading} earlier={[]} open />, { answers: {}, loads, now: 0 });
  expect(text({ recipient })).toContain(`"${address}" ${warning}`);
  expect(text({ recipient: {} })).not.toContain(warning);
});

test("a drop offers its picture along with the source", () => {
  const drop = { class: "item", name: "Towel", text: "", art: "<svg id='towel'/>", supply: 9, end: 1 };
  const text = shown(execute("membership", { create_drop: { drop } }));
  expect(text).toContain("Show the picture");
  expect(text).toContain("towel");
});

test("a misspelled field is flagged, and the real one removes the guardian", () => {
  const message = execute("treasury", { set_guardian: { new_guardian: { address: "a" } } });
  expect(shown(message)).toContain(
    'removed "new_guardian" {"address":"a"} Ignored: there is no such field. The nearest name is guardian.',
  );
  expect(isFaulty(read(message))).toBe(true);
});

test("messages within messages are decoded, also for an address in upper case", () => {
  const msg = encodeMessage({
    open: { name: "team", schedule: { count: 4, period: 86_401, start: { at: 1_811_808_000 }, cliff: 9 } },
  });
  const send = execute("xms", { send: { contract: "mars1vesting", amount: "5000000", msg } });
  send.wasm.execute.contract_addr = "MARS1XMS";
  const propose = encodeMessage({ propose: { title: "", description: "", messages: [send] } });
  const message = execute("treasury", { call_dao: { contract: "mars1governance", msg: propose } });
  expect(shown(message)).toMatch(
    /5 XMS .* Open in the vesting .* 1 day, 1 second .* 2027-06-01 00:00:00 UTC .*"cliff" 9 Ignored/,
  );
  expect(isFaulty(read(message))).toBe(true);
});

test.each([
  '{"cancel":{"id":1,"\\u0069d":2}}',
  '{"cancel":{"id":9007199254740993}}',
  '{"cancel":{"id":1.0}}',
  '{"cancel":{"id":1},"poke":{}}',
  '{"cancel":{}}',
  '{"cancel":[1]}',
  '{"constructor":{}}',
  '{"settle":{"limit":4294967296}}',
  '{"set_genesis":{"contract":"\\ud800"}}',
  '{"call_dao":{"contract":"a","msg":"!"}}',
  '{"set_guardian":{"guardian":null,"guardian":null}}',
  '{"poke":{},"poke":{}}',
  '{"poke":1.5}',
  '{"poke":{}}x',
  '{"poke":{"x":[',
  "poke",
])("%s is shown raw and marked", (raw) => {
  const text = shown(execute("treasury", raw, [{ denom: "uusdc", amount: "1000000" }]));
  for (const part of [
    "cannot be decoded",
    "may still execute, and may not do what it appears to",
    raw,
    "1 USDC",
  ])
    expect(text).toContain(part);
});

test("a large number outside of a contract's message keeps its digits", () => {
  const answer =
    '{"messages":[{"wasm":{"migrate":{"contract_addr":"a","msg":"e30=","new_code_id":9007199254740993}}}]}';
  const { messages } = proposalQuery(network, 1).read(fromHex(encodeFields(answer)));
  expect(shown(messages[0])).toMatch(/cannot be decoded.*9007199254740993/);
});

test("a call of an unknown contract is raw, but may be proposed", () => {
  const message = execute("stranger", "\xff\n2. Poke");
  expect(shown(message)).toMatch(/"mars1stranger" This cannot be decoded.* ‹ff›‹0a›2\. Poke/);
  expect(isFaulty(read(message))).toBe(false);
});

test("text is quoted and escaped", () => {
  expect(texts(execute("treasury", { set_genesis: { contract: 'a"\n\u202e  b' } }))).toEqual([
    '"a\\"\\n\\u202e \\u0020b"',
  ]);
});

test.each([
  '"x":1,"x":1',
  '"x":{"a":1,"a":2}',
  '"x":[1e999,-0,1.5,99999999999999999999]',
  '"x":"\\ud800\\q"',
  '"\n":"\n"',
  '"x":no "JSON {[\xff',
  '"x":[,1]',
  '"__proto__":{"guardian":1}',
  `"x":${"[".repeat(120)}${"]".repeat(120)}`,
])("ignored fields do not stop decoding: %j", (extra) => {
  const text = shown(execute("treasury", `{"set_guardian":{"new_guardian":"mars1a",${extra}}}`));
  expect(text).toMatch(/Set guardian .* removed "new_guardian" "mars1a" Ignored.* Ignored/);
});

test("a quote in a skipped value hides no field", () => {
  expect(texts(execute("treasury", '{"cancel":{"x":a",  "id" : 7 ,"y":b"}}'))[0]).toBe("7");
});

test("a call after a migration of its contract has a warning", () => {
  const earlier = [
    read({ wasm: { migrate: { contract_addr: "MARS1STAKING", msg: "e30=", new_code_id: 9 } } }),
  ];
  const warns = (message: unknown) =>
    textOf(<Message reading={read(message)} earlier={earlier} open />, { answers: {}, now: 0 }).includes(
      "new code may read",
    );
  expect(
    [
      execute("staking", { update_params: { params: { unbonding: 1, buy_back_window: 1 } } }),
      execute("xms", { send: { contract: "mars1staking", amount: "1", msg: encodeMessage({ stake: {} }) } }),
      execute("governance", { patch_params: { contract: "mars1staking", params: { unbonding: 1 } } }),
      execute("treasury", { poke: {} }),
    ].map(warns),
  ).toEqual([true, true, true, false]);
});

test("a migration shows the checksum of its code, and never that of the next one", () => {
  const reading = read({ wasm: { migrate: { contract_addr: "mars1staking", msg: "e30=", new_code_id: 9 } } });
  const page = (id: number) =>
    fromHex(encodeFields(fromHex(encodeFields(id, "mars1author", fromHex("c0de")))));
  const shownWith = (response: Uint8Array | Error) =>
    textOf(<Message reading={reading} earlier={[]} open />, {
      answers: {},
      modules: { "Codes 9": response },
      now: 0,
    });
  expect(shownWith(page(9))).toMatch(/Code 9 has this checksum.* c0de/);
  expect(shownWith(new Error("offline"))).toContain("The checksum of code 9 is unknown");
  expect(() => codeChecksum(9).read(page(10))).toThrow("The chain has no code 9.");
});
