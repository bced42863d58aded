// What the form shows of an exchange, from the previews that the chain answered.

import type { Asset, AssetAmount, Way } from "mars-sdk";
import { t } from "../i18n";
import { CENT, format, formatExact, formatSignificant, roundUp } from "../money/amount";
import { labelOf } from "../money/located";
import type { Exchange, Outcome, Preview } from "./exchange";
import type { Explanation } from "./explain";
import type { Used } from "./limit";

// An amount's role decides how it is shown: payments are exact, balances round down, and debts round up.

/** Anything that was or will be paid, on buttons too. */
export const formatAmount = ({ asset, amount }: AssetAmount) =>
  `${formatExact(amount, asset.decimals)} ${asset.symbol}`;

/** What is held, or only estimated. A negative amount is a debt. */
export const formatBalance = ({ asset, amount }: AssetAmount) =>
  `${formatSignificant(amount, asset.decimals)} ${asset.symbol}`;

/** The three roles for uusdm, with cents. */
export const usdm = {
  payment: (units: bigint | string) => `${formatExact(BigInt(units), 6, 2)} USDM`,
  balance: (units: bigint | string) => `${format(BigInt(units), 6)} USDM`,
  /** Whoever pays what this shows has paid enough. */
  debt: (units: bigint | string) => `${format(roundUp(BigInt(units), CENT), 6)} USDM`,
};

export const amountOf = (sums: AssetAmount[] | undefined, asset: Asset | undefined) =>
  sums?.find((sum) => sum.asset.key === asset?.key)?.amount;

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

/** "Mint 100 USDM". */
export function buttonLabel({ verb }: Exchange, outcome: Outcome | undefined): string {
  if (outcome === undefined) return verb;
  const sum =
    [...outcome.gets, ...outcome.pays].find(({ asset }) => asset.symbol === "USDM") ?? outcome.pays[0];
  return (
    outcome.label ?? (sum === undefined ? verb : t("{verb} {amount}", { verb, amount: formatAmount(sum) }))
  );
}
