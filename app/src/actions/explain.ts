// Each refusal in two short sentences: the problem with its number, and what can be done.

import { explainCode, type Refusal, type RefusalCode } from "mars-sdk";
import { t } from "../i18n";
import { format, formatDollars } from "../money/amount";
import { formatTime } from "../money/time";

export type Explanation = { problem: string; advice: string };
type Words = (refusal: Refusal, now: number) => Explanation;

const units = (text: string) => (/^\d+$/.test(text) ? BigInt(text) : 0n);
const usdm = (text: string) => `${format(units(text), 6)} USDM`;
/** The contracts use the largest number for a time that never comes. */
const LAST_DATE = 8_640_000_000_000;
const isDate = (text: string) => /^\d+$/.test(text) && Number(text) <= LAST_DATE;
const time = (text: string, now: number) => (isDate(text) ? formatTime(Number(text), now) : text);
const fixed =
  (problem: string, advice: string): Words =>
  () => ({ problem, advice });

/** What `value` and `limit` mean depends on the code. */
const WORDS: Partial<Record<RefusalCode, Words>> = {
  mint_limit: ({ limit }) => ({
    problem: `Only ${usdm(limit)} more can be minted today.`,
    advice: "The limit refills continuously. Mint less, or come back later.",
  }),
  supply_cap: ({ limit }) => ({
    problem: `XMS can support ${usdm(limit)} in total.`,
    advice: "The cap is updated every three minutes. Mint less, or buy USDM in a pool.",
  }),
  epoch_budget: ({ limit }) => ({
    problem: `Only ${usdm(limit)} can be redeemed right now.`,
    advice: "The budget refills within three minutes. Redeem less, or let the rest wait in the queue.",
  }),
  day_budget: ({ limit }) => ({
    problem: `Only ${usdm(limit)} can be redeemed today.`,
    advice: "The budget refills continuously. Redeem less, or let the rest wait in the queue.",
  }),
  exit_budget: ({ limit }) => ({
    problem: `Only ${usdm(limit)} can exit right now.`,
    advice: "The budget refills over a day. Exit with less, or sell USDM in a pool.",
  }),
  bridge_limit: ({ limit }) => ({
    problem: `Only ${format(units(limit), 6)} can pass right now.`,
    advice: "The limit refills over a day. Send less, or the rest later.",
  }),
  queue_ahead: fixed(
    "Other redemptions are waiting and come first.",
    "Join the queue, or sell USDM in a pool.",
  ),
  reserve_short: fixed("The reserve does not hold enough XMS.", "Redeem less, or exit to the assets."),
  claim_minimum: fixed("The queue takes 10 USDM or more.", "Redeem less, or more."),
  stress: fixed(
    "The price of XMS is moving too fast.",
    "Redemption resumes when the price has settled. You can join the queue now.",
  ),
  no_price: fixed(
    "This asset has no current price.",
    "Its price feeds are late. Try again in a few minutes.",
  ),
  below_stable_gate: fixed(
    "This stablecoin is trading below its peg.",
    t("It is accepted again from {price}. Pay with another asset.", { price: formatDollars(995_000n, 3) }),
  ),
  bootstrap_level_one: fixed(
    "Only stablecoins are accepted for now.",
    "Other assets open once the treasury holds more.",
  ),
  class_limit: ({ limit }) => ({
    problem: `The treasury has room for only ${formatDollars(units(limit))} more in assets of this kind.`,
    advice: "Pay less, or pay with a stablecoin.",
  }),
  asset_cap: fixed("The treasury's cap for this asset is reached.", "Pay less, or pay with another asset."),
  min_out: fixed("The price has moved.", "Check the new amount and try again."),
  max_in: fixed("The price has moved.", "Check the new amount and try again."),
  deadline_passed: fixed("The transaction was signed too late.", "Nothing happened. Try again."),
  too_small: fixed("The amount is too small to give anything.", "Enter a larger amount."),
  recovery: fixed(
    "The treasury is in recovery, and USDM is exchanged for its assets.",
    "Exit to a share of the assets instead.",
  ),
  paused: ({ limit }, now) => ({
    problem: "This is paused.",
    advice:
      limit === "owner" ? "The MarsDAO can unpause it." : `It unpauses by itself on ${time(limit, now)}.`,
  }),
  liquidity_short: fixed("The pool does not hold that much.", "Enter a smaller amount."),
  empty_pool: fixed("The pool is empty.", "Swaps open once somebody provides liquidity."),
  share_limit: fixed(
    "The pool accepts no more of this asset.",
    "Enter a smaller amount, or swap the other way.",
  ),
  no_power: fixed(
    "You had no votes when this was proposed.",
    "What you stake now counts for the next proposal.",
  ),
  voted: fixed("You have already voted on this proposal.", "A vote cannot be changed."),
  power_short: ({ limit }) => ({
    problem: `A proposal needs ${format(units(limit), 6, 0)} votes from its proposer.`,
    advice: "Stake more XMS, or have votes delegated to you. They count from the next block.",
  }),
  window: ({ limit }, now) => {
    const [from, to] = (limit.match(/\d+/g) ?? []).map((seconds) => time(seconds, now));
    const advice =
      to === undefined
        ? t("It is possible from {time}.", { time: from })
        : `It is possible from ${from} to ${to}.`;
    return {
      problem: "This is not possible now.",
      advice: from ? advice : "",
    };
  },
  account_cap: fixed("One address cannot pay that much into this sale.", "Enter a smaller amount."),
  raise_short: ({ value, limit }) => ({
    problem: `The launch would create ${usdm(value)}, but needs ${usdm(limit)}.`,
    advice: "If nobody can launch in time, everyone gets their deposit back.",
  }),
  launch_terms: ({ message }) => ({
    problem: `The conditions of the launch are not met: ${message}.`,
    advice: "If nobody can launch in time, everyone gets their deposit back.",
  }),
  claimed: fixed("This has already been claimed.", "It can be claimed only once."),
  proof: fixed("The list does not match this campaign.", "Use the list that was published for it."),
  budget_short: fixed("The budget for this is used up, or not funded yet.", "Try again later."),
  wrong_status: fixed(
    "This is not possible at the current stage.",
    "Somebody else may have been faster. Check its status.",
  ),
  too_early: ({ limit }, now) => ({
    problem: "It is too early for this.",
    advice: isDate(limit) ? `It is possible from ${time(limit, now)}.` : "",
  }),
  unreleased: ({ limit }, now) => ({
    problem: "Nothing can be withdrawn yet.",
    advice: isDate(limit) ? `The first part is released on ${time(limit, now)}.` : "Nothing is unbonding.",
  }),
  date_closed: fixed("Trading for this date has ended.", "Choose a later date."),
  bad_debt: fixed("Loans of this date were lost.", "Its notes are no longer traded. Choose another date."),
  collateral_short: fixed(
    "The collateral does not suffice for this debt.",
    "Add collateral, or borrow less.",
  ),
  debt_cap: fixed("No more can be borrowed against this asset.", "Use another asset, or borrow less."),
  worn: fixed("This is being worn.", "Take it off first."),
  behind: fixed("Your last change has not reached staking yet.", "Update your boost first."),
  sold_out: fixed("All of these are taken.", "Its owners may sell one."),
  not_on_list: fixed("You are not on the list with this number.", "Wait for the open sale."),
  drop_limit: fixed("You already have as many as one account can get.", "This cannot be changed."),
  bad_signature: fixed(
    "No till of this shop signed this invoice.",
    "Do not pay it. Ask the shop for a new one.",
  ),
  refund_limit: ({ limit }) => ({
    problem: `Only ${usdm(limit)} can still be refunded.`,
    advice: "Enter a smaller amount.",
  }),
  wrong_amount: fixed("The amount is not exactly the price.", "Reload the page and try again."),
  balance: fixed("The balance is too small for that.", "Enter a smaller amount."),
};

/** Codes without words of their own show the contracts' explanation, with value and limit. */
export function explain(refusal: Refusal, now: number): Explanation {
  const known = WORDS[refusal.code];
  if (known !== undefined) return known(refusal, now);
  const numbers = refusal.limit === "" ? "" : ` Value ${refusal.value}, limit ${refusal.limit}.`;
  return {
    problem: explainCode(refusal.code) ?? refusal.message,
    advice: t("The contract says: {message}.", { message: refusal.message }) + numbers,
  };
}
