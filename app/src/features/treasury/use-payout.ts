import { ANY_BASKET, type Asset, type AssetAmount, type Backing, readAmount, WARN_LOSS } from "mars-sdk";
import { min } from "../../money/amount";
import { dollarValue } from "../../money/dollars";
import { type Answered, useAnswer, useApp, useSteadyAnswers } from "../../state/hooks";
import { usePrices } from "../../state/use-prices";
import { mapAnswer, together } from "../figures/answer";
import { useBacking } from "./use-backing";

/** An exit pays every amount the same rate. This many uusdm are enough for rounding not to show. */
const SAMPLE = 1_000_000_000n;
/** A dollar, in basis points. */
export const PAR = 10_000n;

/** Whether basis points of a dollar are unknown, or over 1% below it. */
export const isShort = (part: bigint | undefined): boolean => part === undefined || PAR - part > WARN_LOSS;

export type Payout = {
  backing: Backing;
  /** An exit of `usdm` pays `gets`, which is empty if it has no quote. */
  usdm: bigint;
  gets: AssetAmount[];
  /** In basis points of a dollar per USDM. Undefined without a quote or a price. */
  rate: bigint | undefined;
  /** Whether `rate` rests on a late or paused report. */
  stale: boolean;
  /** The assets whose price in the treasury trails a fall, if that makes the exit lose. */
  lagging: Asset[];
  /** Whether the exit or the backing falls short of a dollar, a price is in doubt, or a recovery is running. */
  troubled: boolean;
};

/** What a holder gets for USDM by exiting now, and what backs it. */
export function usePayout(): Answered<Payout> {
  const { network } = useApp();
  const backed = useBacking();
  const amount = min(SAMPLE, backed.value?.owed ?? SAMPLE);
  const [exit = {}] = useSteadyAnswers([
    network.query("treasury", { simulate_claim_basket: { amount: `${amount}`, basket: ANY_BASKET } }),
  ]);
  const inRecovery = Boolean(useAnswer(network.query("treasury", { recovery: {} })).value?.running);
  const receipt = exit.value?.receipt;
  const usdm = BigInt(receipt?.usdm ?? 0);
  const gets = receipt?.paid.map((each) => readAmount(network, each)) ?? [];
  const assets = gets.map(({ asset }) => asset);
  return mapAnswer(together(backed, usePrices(assets), exit), ([backing, prices]) => {
    const value = usdm > 0n ? dollarValue(gets, prices) : undefined;
    const rate = value === undefined ? undefined : (value * PAR) / usdm;
    const stale = assets.some(({ key }) => prices.get(key)?.stale && !prices.get(key)?.fixed);
    const lagging = assets.filter(({ key }) => isShort(rate) && prices.get(key)?.status === "held");
    const troubled =
      backing.owed > 0n &&
      ([rate, backing.coverage].some(isShort) || backing.status !== "current" || inRecovery);
    return { backing, usdm, gets, rate, stale, lagging, troubled };
  });
}
