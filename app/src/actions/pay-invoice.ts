import {
  type Asset,
  mapQuery,
  maxIn,
  type Network,
  pay,
  type Query,
  type Route,
  routes,
  type SignedInvoice,
} from "mars-sdk";
import type { PoolResponse } from "mars-sdk/schema/swap";
import { t } from "../i18n";
import { formatExact } from "../money/amount";
import { type Exchange, type Input, type Outcome, preview } from "./exchange";
import { usdm } from "./notes";
import { swap } from "./swap";

/** 12.50 USDM, or all digits if there are more. */
export const invoiceAmount = ({ usdm: units }: { usdm: string }) =>
  BigInt(units) % 10_000n === 0n ? usdm(units) : `${formatExact(BigInt(units), 6)} USDM`;

/** One way to pay, with the most that it may cost and the swap that it takes. What is not needed comes back. */
export type Cost = { route: Route; amount: bigint; swap?: Outcome };

/** What an invoice costs in an asset, by every route to USDM. */
export function costs(
  network: Network,
  pools: PoolResponse[],
  asset: Asset,
  { invoice }: SignedInvoice,
  tolerance: bigint,
): Query<Cost | undefined>[] {
  const get = network.asset("USDM");
  const typed: Input = { side: "get", amount: BigInt(invoice.usdm), pay: asset, get, tolerance };
  // A swap has one preview for each route, in the same order.
  const all = routes(pools, asset, get);
  const previews = swap(network, pools, [asset], [get]).previews(typed);
  return previews.map((query, at) =>
    mapQuery(query, ({ outcome }) => {
      const [route, paid] = [all[at], outcome?.pays[0]];
      return outcome && route && paid && { route, amount: maxIn(paid.amount, tolerance), swap: outcome };
    }),
  );
}

/** Refunds a payment, in USDM whatever it was made with. */
export function refund(network: Network, merchant: number, invoice: string, sender: string): Exchange {
  const asset = network.asset("USDM");
  return {
    verb: t("Refund"),
    payLabel: t("You refund"),
    pays: [asset],
    gets: [],
    previews: ({ amount }) => [
      preview(
        network.query("payments", {
          simulate_refund: { merchant, invoice, sender, usdm: amount.toString() },
        }),
        (receipt) => ({
          pays: [{ asset, amount }],
          gets: [],
          facts: [
            { name: t("Goes to"), value: `…${receipt.refund_to.slice(-8)}` },
            { name: t("Left to refund"), value: usdm(receipt.left) },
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
