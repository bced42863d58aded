import { expect, test } from "vitest";

import {
  type ContractName,
  foreclosesPausedCollateral,
  gatewayFeatures,
  gatewayPaymentWays,
  lateBonusIgnoresPauses,
  Mars,
  maxMessages,
  needsEqualQuorums,
  olderContracts,
  pausedPoolsTakeDeposits,
  type Querier,
  quoteGateway,
  quoteGatewayPayment,
  saleIgnoresPauses,
  Unreachable,
  withFeederMemory,
} from "../src/index.js";
import { decodeFields, encodeFields, fromHex, toText } from "../src/wire.js";
import * as market from "./market.js";
import { answered, file, network } from "./network.js";
import { abci, node, serve } from "./node.js";

const CURRENT = JSON.stringify({ contract: "mars:any", version: "0.22.0" });

/** The older contracts of a deployment in which only the swap contract stores something other than 0.22.0. */
function olderWith(stored: string) {
  serve(
    node(({ params }) => {
      const address = toText(decodeFields(fromHex(params.data ?? "")).get(1)?.[0]);
      return abci(fromHex(encodeFields(address === network.address("swap") ? stored : CURRENT)));
    }),
  );
  return olderContracts(new Mars(file), network);
}

test.each(["0.21.9", "0.9.0", "0.1.0"])("a single contract of %s is older", async (version) => {
  expect(await olderWith(JSON.stringify({ contract: "mars:swap", version }))).toEqual([
    { name: "swap", version },
  ]);
});

test.each([
  ["mars:swap", "0.22.0"],
  ["mars:swap", "0.100.0"],
  ["mars:swap", "1.0.0"],
  ["mars:lp-cw20", "0.15.0"],
  ["mars:outbox", "0.15.0"],
  ["crates.io:cw20-base", "0.13.4"],
])("%s of %s needs no upgrade", async (contract, version) => {
  expect(await olderWith(JSON.stringify({ contract, version }))).toEqual([]);
});

test("a contract that stores no version needs none", async () => {
  expect(await olderWith("")).toEqual([]);
});

test("a node that does not answer tells nothing about the contracts", async () => {
  serve(() => new Response(null, { status: 503 }));
  await expect(olderContracts(new Mars(file), network)).rejects.toThrow(Unreachable);
});

/** A deployment of 0.23.0, except for one contract. */
const where = (name: ContractName, version: string | undefined): Querier => ({
  query: async (query) =>
    answered(query, { version: query.shownAs.contract === network.address(name) ? version : "0.23.0" }),
});

test.each([
  { ask: needsEqualQuorums, name: "governance", before: true, after: false },
  { ask: maxMessages, name: "governance", before: 10, after: 32 },
  { ask: pausedPoolsTakeDeposits, name: "swap", before: true, after: false },
  { ask: foreclosesPausedCollateral, name: "fixed-income", before: true, after: false },
  { ask: lateBonusIgnoresPauses, name: "fixed-income", before: true, after: false },
] as const)("$ask.name depends on the version of $name alone", async ({ ask, name, before, after }) => {
  expect(await ask(where(name, "0.22.0"), network)).toBe(before);
  for (const version of ["0.23.0", "0.100.0", undefined])
    expect(await ask(where(name, version), network)).toBe(after);
  expect(await ask(where("treasury", "0.22.0"), network)).toBe(after);
});

test("a sale ignores pauses unless it knows the treasury", () => {
  expect([{}, { treasury: null }, { treasury: "mars1treasury" }].map(saleIgnoresPauses)).toEqual([
    true,
    true,
    false,
  ]);
});

test("feeders get a memory unless they have one", () => {
  const feeders = (rules: unknown) => ({ feeders: { feeders: [], rules } });
  const guarded = (part: object) => ({ guarded: { sources: [{ twap: { rules: {} } }, part] } });
  expect(withFeederMemory(feeders({ max_age: 60 }))).toEqual(feeders({ max_age: 60, memory: 600 }));
  expect(withFeederMemory(guarded(feeders({})))).toEqual(guarded(feeders({ memory: 600 })));
  for (const kept of [feeders({ memory: 60 }), feeders([]), { guarded: {} }, "{", null, undefined])
    expect(withFeederMemory(kept)).toEqual(kept);
});

const { usdc, usdm } = market;
const signed = {
  chainId: file.chain_id,
  contract: network.address("payments"),
  invoice: { merchant: 1, id: "a", usdm: "96000000", expiry: 1 },
  signature: "00".repeat(64),
};
const amount = 100_000_000n;

test.each<[string, (chain: Querier) => Promise<unknown>]>([
  ["its features", (chain) => gatewayFeatures(chain, market.network)],
  ["a purchase", (chain) => quoteGateway(chain, market.network, { pay: usdc, get: usdm, amount })],
  ["a sale", (chain) => quoteGateway(chain, market.network, { pay: usdm, get: usdc, amount })],
  ["the ways to pay", (chain) => gatewayPaymentWays(chain, market.network, signed, usdc)],
  ["a payment in USDC", (chain) => quoteGatewayPayment(chain, market.network, signed, usdc)],
  ["a payment in USDM", (chain) => quoteGatewayPayment(chain, market.network, signed, usdm)],
])("a gateway before 0.19.0 must be upgraded before it is asked for %s", async (_, ask) => {
  const upgrade = /^The gateway on mars-test-1 is too old .* must upgrade it to 0\.22\.0 or later\.$/;
  await expect(ask(market.marsWith({ version: "0.18.0" }))).rejects.toThrow(upgrade);
  await expect(ask(market.marsWith({ version: "0.17.0", broken: ["payments"] }))).rejects.toThrow(upgrade);
  await expect(ask(market.marsWith({ version: "0.19.0" }))).resolves.toBeDefined();
});
