import type { Network } from "../chain/network";
import { mapQuery } from "../chain/query";
import type { BasketReceipt, BasketTerms, ExitWindowResponse, ReceiveMsg } from "../chain/schema/treasury";
import { formatExact } from "../money/amount";
import type { Call } from "../wallet/sign";
import { type AssetAmount, type Exchange, minOut, pay, preview } from "./exchange";
import type { Limit } from "./limit";
import { formatAmount } from "./preview";

/** Simulations need a deadline too; this one never passes. */
const SIMULATED: BasketTerms = { min_out: [], skip: [], deadline: 253_402_300_799 };
/** Slippage tolerance of a queued claim that exits, in basis points. */
const CLAIM_TOLERANCE = 50n;

const paidAmounts = (network: Network, { paid }: BasketReceipt): AssetAmount[] =>
  paid.map(({ asset, amount }) => ({ asset: network.assetOf(asset), amount: BigInt(amount) }));

const withMinimums = (paid: AssetAmount[], tolerance: bigint, deadline: number): BasketTerms => ({
  min_out: paid.map(({ asset, amount }) => ({
    asset: asset.id,
    least: minOut(amount, tolerance).toString(),
  })),
  skip: [],
  deadline,
});

/** Leaves with a share of every asset in the treasury: the exit window, which is always open. */
export function exit(network: Network): Exchange {
  const treasury = network.address("treasury");
  const usdm = network.asset("USDM");
  return {
    verb: "Exit",
    pays: [usdm],
    gets: [],
    previews({ amount, tolerance }) {
      const message = { simulate_claim_basket: { amount: amount.toString(), basket: SIMULATED } };
      return [
        preview(network.query("treasury", message), (receipt) => {
          const paid = paidAmounts(network, receipt);
          const minimums = paid.map((each) => ({ ...each, amount: minOut(each.amount, tolerance) }));
          return {
            pays: [{ asset: usdm, amount }],
            gets: paid,
            facts: [{ name: "Minimum received", value: minimums.map(formatAmount).join(" + ") }],
            calls: (deadline) => {
              const msg: ReceiveMsg = { claim_basket: { basket: withMinimums(paid, tolerance, deadline) } };
              return [pay(treasury, { asset: usdm, amount }, msg)];
            },
          };
        }),
      ];
    },
  };
}

/** Exits with USDM that waits in the queue: what it would pay, and the call; undefined where it is refused. */
export const exitClaim = (network: Network, id: number) =>
  mapQuery(network.query("treasury", { simulate_claim_basket: { id, basket: SIMULATED } }), ({ receipt }) => {
    if (!receipt) return undefined;
    const paid = paidAmounts(network, receipt);
    const call = (deadline: number): Call => ({
      contract: network.address("treasury"),
      msg: { claim_basket: { id, basket: withMinimums(paid, CLAIM_TOLERANCE, deadline) } },
    });
    return { paid, call };
  });

export const exitLimits = ({ left, budget }: ExitWindowResponse): Limit[] => [
  {
    name: "Today",
    total: BigInt(budget.capacity),
    left: BigInt(left),
    note: "Refills continuously, over a day.",
  },
];

/** What is left of a dollar's share after the fee, in cents: 99.95 */
export const cents = (fee: number) => formatExact(BigInt(10_000 - fee), 2);
