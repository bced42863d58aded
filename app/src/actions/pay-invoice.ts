import type { Asset, Network } from "../chain/network";
import { mapQuery, type Query } from "../chain/query";
import type { ExecuteMsg } from "../chain/schema/payments";
import type { PoolResponse } from "../chain/schema/swap";
import { formatExact } from "../money/amount";
import type { Call } from "../wallet/sign";
import { type Exchange, type Input, maxIn, type Outcome, pay, preview } from "./exchange";
import type { SignedInvoice } from "./invoice";
import { usdm } from "./notes";
import { type Route, routes } from "./routes";
import { swap } from "./swap";

/** 12.50 USDM, or all digits if there are more. */
export const invoiceAmount = ({ usdm: units }: { usdm: string }) =>
  BigInt(units) % 10_000n === 0n ? usdm(units) : `${formatExact(BigInt(units), 6)} USDM`;

/** How much more than now the payment may cost, in basis points. What is not needed comes back. */
const TOLERANCE = 50n;

/** One way to pay, with the most that it may cost and any warning about its price impact. */
export type Cost = { route: Route; amount: bigint; warning?: Outcome["warning"] };

/** What an invoice costs in an asset, by every route to USDM. */
export function costs(
  network: Network,
  pools: PoolResponse[],
  asset: Asset,
  { invoice }: SignedInvoice,
): Query<Cost | undefined>[] {
  const get = network.asset("USDM");
  const typed: Input = { side: "get", amount: BigInt(invoice.usdm), pay: asset, get, tolerance: TOLERANCE };
  // A swap has one preview for each route, in the same order.
  const all = routes(pools, asset, get);
  const previews = swap(network, pools, [asset], [get]).previews(typed);
  return previews.map((query, at) =>
    mapQuery(query, "cost", ({ outcome }) => {
      const [route, paid] = [all[at], outcome?.pays[0]];
      return route && paid && { route, amount: maxIn(paid.amount, TOLERANCE), warning: outcome?.warning };
    }),
  );
}

export function payCall(
  network: Network,
  asset: Asset,
  { invoice, signature }: SignedInvoice,
  { route, amount }: Cost,
  deadline: number,
): Call {
  const until = Math.min(deadline, invoice.expiry);
  const msg: ExecuteMsg = { pay: { invoice, signature, route, deadline: until } };
  return pay(network.address("payments"), { asset, amount }, msg);
}

/** Refunds a payment, in USDM whatever it was made with. */
export function refund(network: Network, merchant: number, invoice: string, sender: string): Exchange {
  const asset = network.asset("USDM");
  return {
    verb: "Refund",
    payLabel: "You refund",
    pays: [asset],
    gets: [],
    previews: ({ amount }) => [
      preview(
        network.query("payments", {
          simulate_refund: { merchant, invoice, sender, usdm: amount.toString() },
        }),
        "refund",
        (receipt) => ({
          pays: [{ asset, amount }],
          gets: [],
          facts: [
            { name: "Goes to", value: `…${receipt.refund_to.slice(-8)}` },
            { name: "Left to refund", value: usdm(receipt.left) },
          ],
          calls: () => [
            pay(
              network.address("payments"),
              { asset, amount },
              {
                refund: { merchant, invoice },
              },
            ),
          ],
        }),
      ),
    ],
  };
}
