import {
  ANY_BASKET,
  basketTerms,
  type Deal,
  exitCall,
  exitMinimums,
  mapQuery,
  type Network,
  readAmount,
} from "mars-sdk";
import type { BasketReceipt } from "mars-sdk/schema/treasury";
import { t } from "../i18n";
import { formatExact } from "../money/amount";
import { type Exchange, type Fact, preview } from "./exchange";
import { formatAmount } from "./preview";

/** Slippage tolerance of a queued claim that exits, in basis points. */
const CLAIM_TOLERANCE = 50n;

const dealOf = (network: Network, { usdm, paid }: BasketReceipt): Deal => ({
  way: "exit",
  pays: { asset: network.asset("USDM"), amount: BigInt(usdm) },
  gets: paid.map((each) => readAmount(network, each)),
  impact: 0n,
});

const minimumFact = (network: Network, receipt: BasketReceipt, tolerance: bigint): Fact => ({
  name: t("Minimum received"),
  value: exitMinimums(network, receipt, tolerance).map(formatAmount).join(" + "),
});

/** Leaves with a share of every asset in the treasury: the exit window, which is always open. */
export function exit(network: Network): Exchange {
  const usdm = network.asset("USDM");
  return {
    verb: t("Cash out"),
    pays: [usdm],
    gets: [],
    previews({ amount, tolerance }) {
      const message = { simulate_claim_basket: { amount: amount.toString(), basket: ANY_BASKET } };
      return [
        preview(network.query("treasury", message), (receipt) => {
          const deal = dealOf(network, receipt);
          return {
            pays: [{ asset: usdm, amount }],
            gets: deal.gets,
            deal,
            label: t("{verb} {amount}", {
              verb: t("Cash out"),
              amount: formatAmount({ asset: usdm, amount }),
            }),
            facts: [minimumFact(network, receipt, tolerance)],
            calls: (deadline) => [exitCall(network, amount, receipt, { tolerance, deadline })],
          };
        }),
      ];
    },
  };
}

/** Exits with USDM that waits in the queue: what it would pay, and the call; undefined where it is refused. */
export const exitClaim = (network: Network, id: number) =>
  mapQuery(
    network.query("treasury", { simulate_claim_basket: { id, basket: ANY_BASKET } }),
    ({ receipt }) => {
      if (!receipt) return undefined;
      const deal = dealOf(network, receipt);
      const basket = (deadline: number) =>
        basketTerms(receipt, { tolerance: CLAIM_TOLERANCE, deadline }, network);
      const call = (deadline: number) =>
        network.call("treasury", { claim_basket: { id, basket: basket(deadline) } });
      return { deal, paid: deal.gets, facts: [minimumFact(network, receipt, CLAIM_TOLERANCE)], call };
    },
  );

/** What is left of a dollar's share after the fee, in cents: 99.95 */
export const cents = (fee: number) => formatExact(BigInt(10_000 - fee), 2);
