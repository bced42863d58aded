import { encodeFields, fromHex, toBase64 } from "mars-sdk/wire";
import { expect, test } from "vitest";
import vectors from "../../../../tests/vectors/warnings.json";
import { execute, read } from "../../test/messages";
import { textOf } from "../../test/render";
import { UnsafeBacking } from "./unsafe-backing";

const asset = { native: "uusdc" };
const oracle = { sources: { sources: [{ asset, source: { fixed: { price: "1" } } }] } };
const limitsOf = (per_usdm: string) => ({
  reserve_limits: { limits: { per_day: { capacity: "100000000000" }, per_usdm } },
});
const stage1 = {
  assets: { assets: [{ asset, cap: "1", held: "1" }] },
  config: { params: { mint_limit: { rate: 10_000, floor: "10000000000000" } } },
  solvency: { reserve: "100000000000000" },
  ...limitsOf("0.6"),
};
const shown = (messages: unknown[], treasury = {}) =>
  textOf(<UnsafeBacking readings={messages.map(read)} />, {
    answers: { treasury: { ...stage1, ...treasury }, oracle },
    now: 0,
  });
const calls = (messages: (string | object)[][]) =>
  messages.map(([contract, message]) => execute(String(contract), message ?? ""));
const setLimits = (per_usdm: string) => ({ set_reserve_limits: { per_day: "100000000000", per_usdm } });
const secondAsset = execute("treasury", { update_asset: { asset: { native: "sats" }, cap: "1" } });

test.each(vectors.backing)("backing: $name", ({ messages, risks }) => {
  const malformed = [null, execute("treasury", "{"), execute("oracle", { set_source: { asset: 1 } })];
  const text = shown([...calls(messages), ...malformed]);
  expect(["fixed price", "mint limit"].filter((risk) => text.includes(risk))).toEqual(risks);
});

const WORDS = Object.entries({
  "no limits": "has no limits",
  outflow: "more than 1%",
  "mint rate": "of the supply cap",
  "exit limit": "not base units",
});

test.each(vectors.reserve)("reserve: $name", ({ messages, limits, risks }) => {
  // Missing limits are no news by themselves, so it takes another risk to list them.
  const sent = limits === null && messages.length === 0 ? [secondAsset] : calls(messages);
  const text = shown(sent, limits === null ? { reserve_limits: { limits } } : {});
  expect(WORDS.filter(([, words]) => text.includes(words)).map(([risk]) => risk)).toEqual(risks);
  expect(text).not.toContain("Checking");
});

test("a risk has its figure, and is shown again only if that changes", () => {
  expect(shown([secondAsset])).toMatch(/6,100,000 XMS a day .* its 100,000,000 XMS.* mint 100 %/);
  expect(shown([execute("treasury", setLimits("600"))], limitsOf("600"))).toBe("");
  expect(shown([execute("treasury", setLimits("601"))], limitsOf("600"))).toContain("601 XMS per USDM");
});

test("a cap that is lowered to 0 backs nothing", () => {
  const limits = { asset_caps: [{ asset: { native: "sats" }, cap: "0" }] };
  expect(shown([secondAsset, execute("treasury", { lower_limits: { limits } })])).toBe("");
});

test("neither an ignored field nor protobuf hides a change", () => {
  const json = JSON.stringify(setLimits("600000"));
  const value = toBase64(fromHex(encodeFields("mars1governance", "MARS1TREASURY", json)));
  for (const message of [
    execute("treasury", json.replace("}", ',"x":not JSON}')),
    { any: { type_url: "/cosmwasm.wasm.v1.MsgExecuteContract", value } },
  ])
    expect(shown([message])).toContain("600,000 XMS per USDM");
});

test.each(Object.keys(stage1))("voters learn that the query %s failed, if it matters", (query) => {
  const failing = { [query]: new Error("out of gas") };
  expect(shown([secondAsset], failing)).toContain("could not be checked. Details out of gas");
  expect(shown([execute("treasury", { poke: {} })], failing)).toBe("");
});

test("a message that cannot be decoded is not checked", () => {
  expect(shown([execute("treasury", setLimits("+600000"))])).toContain("could not be checked. A message");
  expect(shown([{ any: { type_url: "/new.Msg", value: "" } }])).toContain("could not be checked. A message");
});

test("limits that cannot be read do not pass for safe", () => {
  const text = shown([secondAsset], { reserve_limits: new Error("out of gas") });
  expect(text).toContain("could not be checked. Details out of gas");
});
