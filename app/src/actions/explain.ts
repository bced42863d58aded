// Every error in two short sentences: the problem with its figures, and what can be done.

import { type Explained, explainRefusal, type Refusal, type RefusalCode } from "mars-sdk";
import { t, translate } from "../i18n";
import { formatDollars, formatExact, parseDecimal, percent } from "../money/amount";
import { formatExactDuration, formatTime } from "../money/time";
import { NOT_LOADED } from "../state/not-loaded";
import type { Explanation } from "../ui/problem";
import { type Failure, type FailureCode, failure } from "../wallet/failure";

export type { Explanation };

// Codes that call for the same words. Their advice differs, and Details has the contract's own message.
const invalid = () => t("A value is not allowed.");
const notNow = () => t("This is not possible at the current stage.");
const forbidden = () => t("This is not permitted.");
const unpriced = () => t("The oracle lacks a price that this needs.");
const overLimit = () => t("This exceeds a limit.");
const unaccepted = () => t("This asset is not accepted here.");
const exists = () => t("This already exists.");
const claimed = () => t("This has already been claimed.");
const tooEarly = () => t("It is too early for this.");
const tooLarge = () => t("The amount is too large.");
const failed = () => t("Something went wrong.");

/** The problem of each refusal, from its figures in their units. The advice is in errors.json, which marsd shares. */
const REFUSALS: Record<RefusalCode, (figures: Explained, raw: Refusal) => string> = {
  mint_limit: ({ limit }) => t("Only {amount} more can be minted today.", { amount: limit }),
  supply_cap: ({ limit }) => t("XMS can support {amount} in total.", { amount: limit }),
  epoch_budget: ({ limit }) => t("Only {amount} can be redeemed right now.", { amount: limit }),
  day_budget: ({ limit }) => t("Only {amount} can be redeemed today.", { amount: limit }),
  exit_budget: ({ limit }) => t("Only {amount} can be cashed out right now.", { amount: limit }),
  bridge_limit: ({ limit }) => t("Only {amount} can be transferred right now.", { amount: limit }),
  route_limit: ({ limit }) => t("Only {amount} can be transferred right now.", { amount: limit }),
  route_cap: ({ limit }) => t("This route has room for only {amount} more.", { amount: limit }),
  queue_ahead: () => t("Other redemptions are waiting and come first."),
  reserve_short: () => t("The reserve does not hold enough XMS."),
  claim_minimum: () => t("The minimum for the queue is 10 USDM."),
  stress: () => t("The price of XMS is moving too fast."),
  below_stable_gate: () => t("This stablecoin is trading below its peg."),
  bootstrap_level_one: () => t("Only stablecoins are accepted for now."),
  class_limit: ({ limit }) =>
    t("The treasury has room for only {amount} more in this asset class.", { amount: limit }),
  asset_cap: () => t("The treasury's cap for this asset is reached."),
  min_out: () => t("The price has moved."),
  max_in: () => t("The price has moved."),
  deadline_passed: () => t("The transaction was signed too late."),
  too_small: ({ message, limit }, raw) =>
    limit === raw.limit
      ? t("The amount is too small to receive anything.")
      : message.includes("debt")
        ? t("A loan's debt must be at least {amount}.", { amount: limit })
        : t("The minimum is {amount}.", { amount: limit }),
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
  proof: () => t("The list does not match this campaign."),
  budget_short: () => t("The budget for this is used up, or not funded yet."),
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
  refund_limit: (_, { value, limit }) => {
    const amount = formatExact(parseDecimal(value) - parseDecimal(limit), 18 + 6, 2);
    return t("This is {amount} USDM more than is left to refund.", { amount });
  },
  wrong_amount: () => t("The amount is not exactly the price."),
  balance: () => t("The balance is too small for that."),
  invalid_input: ({ value, limit }) => {
    const [min, max] = limit.split(" to ");
    return max && /^\W*\d/.test(limit)
      ? t("{value} is not between {min} and {max}.", { value, min, max })
      : invalid();
  },
  duplicate: (_, { message }) =>
    message.includes("invoice") ? t("This invoice is already paid.") : exists(),
  not_found: ({ message }) =>
    message.includes("merchant") ? t("There is no such shop.") : t("This does not exist."),
  launch_terms: (_, { message }) =>
    message.includes("surplus") ? t("The treasury has no surplus to open the XMS pool with.") : notNow(),
  healthy: () => t("This loan cannot be liquidated."),
  claimed,
  delivered: claimed,
  already_listed: exists,
  ...each(invalid, "bad_message", "bad_order", "expiry_past", "invalid_price", "memo_asks", "not_newer"),
  ...each(invalid, "report_time", "token_itself", "unknown_hook", "wrong_funds"),
  ...each(notNow, "already_paused", "coin_supply", "coins_open", "escrow_empty", "no_quorum"),
  ...each(notNow, "no_recovery", "reserve_locked", "reward_waits", "undecided", "wrong_status"),
  ...each(forbidden, "beyond_veto", "exit_only", "limit_raise", "no_minter", "source_forbidden"),
  ...each(forbidden, "unauthorized", "wrong_venue"),
  ...each(unpriced, "disagree", "no_price", "off_peg", "pool_price", "pool_shallow", "pool_young"),
  ...each(overLimit, "allowance", "control_ratio", "coverage_short", "position_cap", "ramp_step"),
  ...each(overLimit, "ratio_step", "slice_limit", "spend_limit", "too_many"),
  ...each(unaccepted, "no_coins", "not_in_pool", "not_listed", "wrong_token"),
  ...each(tooEarly, "pause_resting", "too_early", "unwinding"),
  ...each(tooLarge, "not_converged", "overflow"),
  ...each(failed, "chain", "message_failed", "no_answer"),
};

function each<Code extends RefusalCode>(words: () => string, ...codes: Code[]) {
  return Object.fromEntries(codes.map((code) => [code, words])) as Record<Code, () => string>;
}

/** The problem and the advice for everything else. Without advice, it is to try again. */
const FAILURES: Record<FailureCode, [problem: string, advice?: string]> = {
  declined: [t("You declined in the wallet.")],
  unreachable: [t("The node cannot be reached.")],
  locked: [t("Your wallet is locked.")],
  offline: [t("There is no connection.")],
  "wrong chain": [t("The node runs another chain.")],
  "account changed": [t("Your wallet has switched to another account.")],
  "other tab": [
    t("Another tab was using this form."),
    t("Nothing was sent from this tab. Check the other one before you try again."),
  ],
  expired: [t("The transaction expired before it reached a block.")],
  busy: [t("An earlier transaction of yours is still waiting for its block.")],
  "fee too low": [t("The node asks for a higher network fee.")],
  "out of gas": [t("It ran out of gas.")],
  "no fee": [t("You need a coin for network fees."), ""],
  "not loaded": [NOT_LOADED, ""],
  replaced: [t("Another of your transactions replaced it."), t("This one had no effect.")],
  "no funds": [t("Your balance is too low."), t("Add funds, or pay less.")],
  "blocked address": [t("This address of the chain takes no transfers."), t("Choose another recipient.")],
  "blocked by issuer": [
    t("The coin's issuer has blocked this transfer."),
    t("It has paused the coin, or frozen an account."),
  ],
  "too large": [tooLarge(), t("Enter a smaller amount.")],
  other: [failed()],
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

/** Some codes call for other advice in one `contract` than in the others. `input` formats a rejected field's numbers. */
export function explain(
  refusal: Refusal,
  now: number,
  contract?: string,
  input?: (value: bigint) => string,
): Explanation {
  const explained = explainRefusal(refusal, {
    contract,
    input,
    formats: {
      amount: (value, { decimals, symbol }) =>
        symbol === "USD" ? formatDollars(value) : `${formatExact(value, decimals, 2)} ${symbol}`.trim(),
      bps: percent,
      duration: formatExactDuration,
      time: (seconds) => formatTime(seconds, now),
    },
  });
  const words = REFUSALS[refusal.code] ?? failed;
  // Words that take no figures leave out what the contract said, as do figures of an unknown unit.
  const isTold = words.length > 0 && explained.limit !== refusal.limit;
  const { message, value, limit } = explained;
  return {
    problem: words(explained, refusal),
    advice: whenPossible(refusal, now) ?? translate(explained.hint),
    details: isTold ? undefined : `${refusal.code}: ${message} (value ${value}, limit ${limit})`,
  };
}

export function explainFailure(why: Failure, now: number, retry = t("You can try again.")): Explanation {
  if (why.kind === "refused") return explain(why.refusal, now, why.contract);
  if (why.kind === "recipient")
    return { problem: why.text, advice: t("Choose another recipient."), details: why.address };
  if (why.kind === "worded") return { problem: why.text ?? "", advice: "" };
  const [problem, advice = retry] = FAILURES[why.kind];
  return { problem, advice, details: why.text };
}

/** Words anything that was thrown, or the log of a failed transaction. */
export const explainError = (error: unknown, now: number, contract?: string): Explanation =>
  explainFailure(failure(error, contract), now);
