// What the form shows of an exchange, from the previews that the chain answered.

import type { Asset, AssetAmount, Way } from "mars-sdk";
import { t } from "../i18n";
import { formatExact, formatSignificant, min } from "../money/amount";
import { labelOf } from "../money/located";
import type { Exchange, Outcome, Preview } from "./exchange";
import type { Explanation } from "./explain";
import { bindingLimit, type Limit, type Used } from "./limit";

export const formatAmount = ({ asset, amount }: AssetAmount) =>
  `${formatExact(amount, asset.decimals)} ${asset.symbol}`;
/** For buttons and lists. A review shows every digit. */
export const formatRounded = ({ asset, amount }: AssetAmount) =>
  `${formatSignificant(amount, asset.decimals)} ${asset.symbol}`;
export const amountOf = (sums: AssetAmount[] | undefined, asset: Asset | undefined) =>
  sums?.find((sum) => sum.asset.key === asset?.key)?.amount;

const usdm = (sums: AssetAmount[]) => sums.find(({ asset }) => asset.symbol === "USDM");

/** The first outcome, or else the first refusal. Among ways, only the `chosen` one counts, or without it the best. */
export function choosePreview(previews: Preview[], chosen?: Way): Preview {
  const eligible = previews.filter(({ way, best, outcome }) =>
    chosen ? way === chosen : way === undefined || best || !outcome,
  );
  return (
    eligible.find(({ outcome }) => outcome) ?? eligible.find(({ refusal }) => refusal) ?? eligible[0] ?? {}
  );
}

/** Refuses to pay more than the account has. */
export function insufficientBalance(
  outcome: Outcome | undefined,
  had: bigint | undefined,
  pay?: Asset,
): Explanation | undefined {
  const paid = amountOf(outcome?.pays, pay);
  if (pay === undefined || had === undefined || paid === undefined || paid <= had) return undefined;
  if (had === 0n) return { problem: t("You have no {symbol}.", { symbol: labelOf(pay) }), advice: "" };
  return {
    problem: t("You have {amount}.", { amount: formatAmount({ asset: pay, amount: had }) }),
    advice: t("Enter a smaller amount."),
  };
}

const OVER_LIMIT = ["mint_limit", "epoch_budget", "day_budget", "exit_budget", "route_limit", "route_cap"];

/** What counts towards the limits, also where it was refused for exceeding one. Names the asset to pay in any case. */
export function usedOfLimits({ outcome, refusal }: Preview, pay: Asset | undefined): Used {
  const used: Used = pay === undefined ? {} : { [pay.symbol]: 0n };
  for (const { asset, amount } of [...(outcome?.pays ?? []), ...(outcome?.gets ?? [])])
    used[asset.symbol] = amount;
  if (refusal !== undefined && /^\d+$/.test(refusal.value)) {
    if (OVER_LIMIT.includes(refusal.code)) used.USDM = BigInt(refusal.value);
    if (refusal.code === "bridge_limit" && pay !== undefined) used[pay.symbol] = BigInt(refusal.value);
  }
  return used;
}

/** The most that can be paid: the balance less fees, and within the limits where these are in the same unit. */
export function maxPayable(free: bigint, pay: Asset, limits: Limit[]): bigint {
  const dollars = pay.symbol === "USDM";
  const own = limits.find((limit) => limit.asset?.symbol === pay.symbol);
  const left = [dollars ? bindingLimit(limits) : undefined, own].flatMap((limit) => limit?.left ?? []);
  const maximum = min(free, ...left);
  return maximum > 0n ? maximum : 0n;
}

/** "Mint 100 USDM". */
export function buttonLabel({ verb }: Exchange, outcome: Outcome | undefined): string {
  if (outcome === undefined) return verb;
  const sum = usdm([...outcome.gets, ...outcome.pays]) ?? outcome.pays[0];
  return (
    outcome.label ?? (sum === undefined ? verb : t("{verb} {amount}", { verb, amount: formatRounded(sum) }))
  );
}
