import type { Query, SignedInvoice } from "mars-sdk";
import type { PoolResponse } from "mars-sdk/schema/swap";
import { expect, test } from "vitest";
import { network } from "../test/network";
import { cheapest, costs } from "./pay-invoice";
import { choosePreview } from "./preview";
import { swap } from "./swap";

const [pay, get] = [network.asset("USDC"), network.asset("USDM")];
const pools = [1, 2].map((pool) => ({
  pool,
  opened: 1,
  assets: [pay, get].map(({ id }) => ({ asset: id, decimals: 6 })),
  reserves: ["1000000", "1000000"],
  prices: [{ low: "1" }],
  fee: { total: 30 },
  kind: { constant_product: {} },
})) as unknown as PoolResponse[];
const refusal = { code: "paused", message: "", value: "", limit: "" };

/** The first pool is paused, and the second trades `paid` for `got`. */
function answer<T>(queries: Query<T>[], paid: string, got: string) {
  const receipt = { offer: { asset: pay.id, amount: paid }, ask: { asset: get.id, amount: got } };
  return queries.map((query, at) => query.derived?.turn(at === 0 ? { refusal } : { receipt }));
}

test("a swap avoids a paused pool only at a similar price", () => {
  const exchange = swap(network, pools, [pay], [get]);
  const typed = { side: "pay", amount: 1000n, pay, get, tolerance: 50n } as const;
  const chosen = (got: string) =>
    choosePreview(exchange, typed, answer(exchange.previews(typed), "1000", got));
  expect(chosen("10")).toEqual({ refusal });
  expect(chosen("980").outcome?.gets[0]?.amount).toBe(980n);
});

test("an invoice payment avoids a paused pool only at a similar price", () => {
  const queries = costs(network, pools, pay, { invoice: { usdm: "1000" } } as SignedInvoice, 500n);
  expect(cheapest(answer(queries, "9000", "1000"))).toEqual({ pause: refusal });
  expect(cheapest(answer(queries, "1040", "1000")).cost?.route[0]?.pool).toBe(2);
});
