import { type Event, Network } from "mars-sdk";
import { expect, test } from "vitest";
import { formatAmount } from "../actions/preview";
import { network as plain } from "../test/network";
import { describe } from "./describe";
import { isDirect, movesFor, netOf } from "./moves";

const ME = "mars1me";
const network = new Network({ ...plain.file, mars: { ...plain.file.mars, coins: { usdm: "uusdm" } } });
const event = (type: string, said: Record<string, string>): Event => ({
  type,
  attributes: Object.entries(said).map(([key, value]) => ({ key, value })),
});
const token = { _contract_address: "mars1usdm", amount: "5000000" };
const transfer = { ...token, action: "transfer", from: "mars1ana", to: ME };
const coins = (sender: string, amount: string) =>
  event("transfer", { sender, recipient: ME, amount, msg_index: "0" });
const toCoins = (owner: string) => [
  event("wasm-mars_to_coins", { ...token, owner, recipient: ME }),
  coins("mars1usdm", "5000000uusdm"),
];

test.each<[string, Event[], string[]]>([
  ["tokens and coins", [event("wasm", transfer), coins("mars1ana", "9fake,1uusdm")], ["5.000001 USDM"]],
  ["another's tokens, paid as coins", toCoins("mars1ana"), ["5 USDM"]],
  ["a top-up of the account's own tokens", toCoins(ME), []],
  ["a stranger's token", [event("wasm", { ...transfer, _contract_address: "mars1fake" })], []],
  ["an allowance", [event("wasm", { ...token, owner: "mars1ana", spender: ME })], []],
  [
    "what is taken back",
    [event("wasm", transfer), event("wasm", { ...token, from: ME, to: "mars1ana" })],
    [],
  ],
])("what arrives by %s", (_, events, arrived) => {
  expect(netOf(movesFor(network, events, ME), ME).map(formatAmount)).toEqual(arrived);
});

test("an unknown token's transfer is told only of the signer, and only with a number", () => {
  const told = (signer: string, amount: string) => {
    const claim = { ...transfer, _contract_address: "mars1lp", from: ME, to: "mars1other", amount };
    return describe(
      network,
      [event("message", { action: "execute", sender: signer }), event("wasm", claim)],
      ME,
    );
  };
  expect(told(ME, "5")).toEqual(["You sent 5 mars1lp to …other"]);
  expect(told("mars1stranger", "5")).toEqual([]);
  expect(told(ME, "many")).toEqual([]);
});

test.each([
  ["mars1ana", true],
  ["mars1gateway", false],
  ["mars1outbox", false],
  ["mars1escrow", false],
])("coins of %s in Ana's transaction are her payment: %s", (from, expected) => {
  const signed = event("message", { action: "execute", sender: "mars1ana" });
  expect(isDirect(network, [signed, coins(from, "5uusdm")], ME)).toBe(expected);
  expect(isDirect(network, [signed, ...toCoins(from)], ME)).toBe(expected);
});
