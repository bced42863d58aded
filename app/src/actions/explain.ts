// Each refusal in two short sentences: the problem with its number, and what can be done.

import { type Explained, explainRefusal, type Refusal, type RefusalCode } from "mars-sdk";
import { t, translate } from "../i18n";
import { format, formatDollars, percent } from "../money/amount";
import { formatExactDuration, formatTime } from "../money/time";

export type Explanation = { problem: string; advice: string };

/** Translatable words for the refusals that users meet, in place of the contract's message. */
const PROBLEMS: Partial<Record<RefusalCode, (figures: Explained) => string>> = {
  mint_limit: ({ limit }) => t("Only {amount} more can be minted today.", { amount: limit }),
  supply_cap: ({ limit }) => t("XMS can support {amount} in total.", { amount: limit }),
  epoch_budget: ({ limit }) => t("Only {amount} can be redeemed right now.", { amount: limit }),
  day_budget: ({ limit }) => t("Only {amount} can be redeemed today.", { amount: limit }),
  exit_budget: ({ limit }) => t("Only {amount} can exit right now.", { amount: limit }),
  bridge_limit: ({ limit }) => t("Only {amount} can be transferred right now.", { amount: limit }),
  route_limit: ({ limit }) => t("Only {amount} can be transferred right now.", { amount: limit }),
  route_cap: ({ limit }) => t("This route has room for only {amount} more.", { amount: limit }),
  queue_ahead: () => t("Other redemptions are waiting and come first."),
  reserve_short: () => t("The reserve does not hold enough XMS."),
  claim_minimum: () => t("The minimum for the queue is 10 USDM."),
  stress: () => t("The price of XMS is moving too fast."),
  no_price: () => t("The oracle lacks a price that this needs."),
  below_stable_gate: () => t("This stablecoin is trading below its peg."),
  bootstrap_level_one: () => t("Only stablecoins are accepted for now."),
  class_limit: ({ limit }) =>
    t("The treasury has room for only {amount} more in this asset class.", { amount: limit }),
  asset_cap: () => t("The treasury's cap for this asset is reached."),
  min_out: () => t("The price has moved."),
  max_in: () => t("The price has moved."),
  deadline_passed: () => t("The transaction was signed too late."),
  too_small: () => t("The amount is too small to receive anything."),
  recovery: () => t("The treasury is in recovery, and USDM is exchanged for its assets."),
  paused: () => t("This is paused."),
  liquidity_short: () => t("The pool does not hold that much."),
  empty_pool: () => t("The pool is empty."),
  share_limit: () => t("The pool accepts no more of this asset."),
  no_power: () => t("You had no votes when this was proposed."),
  voted: () => t("You have already voted on this proposal."),
  power_short: ({ limit }) => t("A proposer needs the votes of {amount}.", { amount: limit }),
  window: () => t("This is not possible now."),
  account_cap: () => t("This exceeds the sale's limit per address."),
  raise_short: ({ value, limit }) =>
    t("The launch would create {value}, but needs {limit}.", { value, limit }),
  claimed: () => t("This has already been claimed."),
  proof: () => t("The list does not match this campaign."),
  budget_short: () => t("The budget for this is used up, or not funded yet."),
  wrong_status: () => t("This is not possible at the current stage."),
  too_early: () => t("It is too early for this."),
  unreleased: () => t("Nothing can be withdrawn yet."),
  date_closed: () => t("Trading for this maturity has ended."),
  bad_debt: () => t("This maturity has bad debt."),
  collateral_short: () => t("There is not enough collateral for this debt."),
  debt_cap: () => t("No more can be borrowed against this asset."),
  worn: () => t("This is being worn."),
  behind: () => t("Your last change has not reached staking yet."),
  sold_out: () => t("This drop is sold out."),
  not_on_list: () => t("The allowlist has no entry for you with this limit."),
  drop_limit: () => t("You have reached the limit per account."),
  bad_signature: () => t("No till of this shop signed this invoice."),
  refund_limit: ({ limit }) => t("Refunds cannot exceed the {amount} that was paid.", { amount: limit }),
  wrong_amount: () => t("The amount is not exactly the price."),
  balance: () => t("The balance is too small for that."),
};

/** When to try again, for the codes whose limit says so. */
function whenPossible({ code, limit }: Refusal, now: number): string | undefined {
  // The contracts use the largest number for a time that never comes.
  const [time, to] = (limit.match(/\b\d{1,12}\b/g) ?? []).map((seconds) => formatTime(Number(seconds), now));
  switch (code) {
    case "paused":
      return time && t("It unpauses by itself on {time}.", { time });
    case "unreleased":
      return time ? t("The first part is released on {time}.", { time }) : t("Nothing is unbonding.");
    case "too_early":
    case "window":
      if (to) return t("It is possible from {from} to {to}.", { from: time, to });
      return time ? t("It is possible from {time}.", { time }) : "";
    default:
      return undefined;
  }
}

/** Some codes call for other advice in one `contract` than in the others. */
export function explain(refusal: Refusal, now: number, contract?: string): Explanation {
  const explained = explainRefusal(refusal, {
    contract,
    formats: {
      amount: (value, { decimals, symbol }) =>
        symbol === "USD" ? formatDollars(value) : `${format(value, decimals)} ${symbol}`.trim(),
      bps: percent,
      duration: formatExactDuration,
      time: (seconds) => formatTime(seconds, now),
    },
  });
  const { message, value, limit, hint } = explained;
  const figures = limit && ` ${t("Value {value}, limit {limit}.", { value, limit })}`;
  return {
    problem: PROBLEMS[refusal.code]?.(explained) ?? t("The contract says: {message}.", { message }) + figures,
    advice: whenPossible(refusal, now) ?? translate(hint),
  };
}
