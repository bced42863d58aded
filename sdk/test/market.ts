// A deployment that answers from memory: a treasury with USDC, and one deep pool of USDC and USDM.

import { type AssetId, Mars, NodeError, type Query } from "../src/index.js";
import { QueryFailed } from "../src/node.js";
import { answered, withCoins } from "./network.js";

export const network = withCoins();
export const [usdc, usdm] = [network.asset("USDC"), network.asset("USDM")];

/** Rates are in basis points of par. Every asset is worth $1. */
const USUAL = {
  treasury: 10_000n,
  pool: 10_000n,
  coverage: 10_000n,
  /** What an exit also pays in XMS. */
  xms: 0n,
  /** The part of a redemption that is paid at once. */
  paidNow: 10_000n,
  canMint: true,
  /** Where every shop's payments go. */
  payout: "mars1cafe",
  /** The names of the queries that the node does not answer. */
  broken: [] as string[],
  /** And of those that fail in their contract. */
  failing: [] as string[],
};
export type State = Partial<typeof USUAL>;

type Fields = { amount: string; amount_out: string; usdm: string; asset: AssetId };

function answersOf(state: State): Record<string, (fields: Fields) => unknown> {
  const { treasury, pool, coverage, xms, paidNow, canMint, payout } = { ...USUAL, ...state };
  const times = (amount: string, rate: bigint) => `${(BigInt(amount) * rate) / 10_000n}`;
  const cost = (amount: string, rate: bigint) => `${(BigInt(amount) * 10_000n + rate - 1n) / rate}`;
  const minted = (amount: string, usdm: string) =>
    canMint ? { receipt: { amount, usdm, price: "1" } } : { refusal: { code: "paused" } };
  const swapped = (paid: string, got: string) => ({
    receipt: { offer: { amount: paid }, ask: { amount: got }, hops: [] },
  });
  const assets = [usdc, usdm].map(({ id }) => ({ asset: id, decimals: 6 }));
  const reserves = assets.map(() => "1000000000000");
  return {
    payments: () => ({ contract: network.address("payments") }),
    inspect: () => ({ price: { median: "1", band: { low: "1" } }, path: [], verdicts: [] }),
    assets: () => ({ assets: [{ asset: usdc.id, held: `${coverage}` }] }),
    positions: () => ({ positions: [] }),
    solvency: () => ({ usdm_supply: "10000" }),
    pools: () => ({
      pools: [{ pool: 1, kind: { constant_product: {} }, fee: { total: 0 }, assets, reserves }],
    }),
    pauses: () => ({ pauses: [] }),
    merchant: () => ({ details: { payout } }),
    simulate_pay: () => ({ receipt: {} }),
    simulate_mint: ({ amount }) => minted(amount, times(amount, treasury)),
    required_for_mint: ({ usdm }) => ({ simulation: minted(cost(usdm, treasury), usdm) }),
    simulate_swap: ({ amount }) => swapped(amount, times(amount, pool)),
    simulate_swap_exact_out: ({ amount_out }) => swapped(cost(amount_out, pool), amount_out),
    simulate_claim_basket: ({ amount }) => ({
      receipt: {
        paid: [
          { asset: usdc.id, amount: times(amount, treasury) },
          ...(xms ? [{ asset: network.asset("XMS").id, amount: times(amount, xms) }] : []),
        ],
        external_high: "1",
        user_owned: "1",
      },
    }),
    simulate_redeem({ usdm }) {
      const [now, queued] = [times(usdm, paidNow), times(usdm, 10_000n - paidNow)];
      return {
        receipt: { usdm: now, xms: times(now, treasury), queued, price: `${10_000 / Number(treasury)}` },
      };
    },
  };
}

export function marsWith(state: State): Mars {
  const mars = new Mars(network.file);
  mars.query = async <T>(query: Query<T>) => {
    const [name = "", fields] = Object.entries(query.shownAs.message as object)[0] ?? [];
    const answer = answersOf(state)[name];
    if (state.failing?.includes(name)) throw new QueryFailed("query wasm contract failed");
    if (!answer || state.broken?.includes(name)) throw new NodeError(`no answer to ${name}`);
    return answered(query, answer(fields));
  };
  return mars;
}
