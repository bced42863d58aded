import {
  type Asset,
  blockingPause,
  mapQuery,
  maxIn,
  type Network,
  pay,
  type Query,
  type Refusal,
  type Route,
  routes,
  type SignedInvoice,
} from "mars-sdk";
import type { PoolResponse } from "mars-sdk/schema/swap";
import { t } from "../i18n";
import { formatExact } from "../money/amount";
import { type Exchange, type Input, type Outcome, type Preview, preview } from "./exchange";
import { usdm } from "./notes";
import { swap } from "./swap";

/** 12.50 USDM, or all digits if there are more. */
export const invoiceAmount = ({ usdm: units }: { usdm: string }) =>
  BigInt(units) % 10_000n === 0n ? usdm(units) : `${formatExact(BigInt(units), 6)} USDM`;

/** One way to pay, with the most that it may cost and the swap that it takes. What is not needed comes back. */
export type Cost = { route: Route; amount: bigint; swap?: Outcome };

type CostPreview = Preview & { cost?: Cost };

/** What an invoice costs in an asset, by every route to USDM. */
export function costs(
  network: Network,
  pools: PoolResponse[],
  asset: Asset,
  { invoice }: SignedInvoice,
  tolerance: bigint,
): Query<CostPreview>[] {
  const get = network.asset("USDM");
  const typed: Input = { side: "get", amount: BigInt(invoice.usdm), pay: asset, get, tolerance };
  // A swap has one preview for each route, in the same order.
  const all = routes(pools, asset, get);
  const previews = swap(network, pools, [asset], [get]).previews(typed);
  return previews.map((query, at) =>
    mapQuery(query, (answer): CostPreview => {
      const { outcome } = answer;
      const [route, paid] = [all[at], outcome?.pays[0]];
      return outcome && route && paid
        ? { cost: { route, amount: maxIn(paid.amount, tolerance), swap: outcome } }
        : answer;
    }),
  );
}

/** The lowest cost, or the pause that is too costly to avoid. */
export function cheapest(answers: (CostPreview | undefined)[]): { cost?: Cost | undefined; pause?: Refusal } {
  const cost = answers
    .flatMap((answer) => answer?.cost ?? [])
    .reduce<Cost | undefined>((best, each) => (best && best.amount <= each.amount ? best : each), undefined);
  const paid = cost?.swap?.pays[0];
  const pause = paid && blockingPause(answers, "get", paid.amount)?.refusal;
  return pause ? { pause } : { cost };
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
