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
    problem: t("Only {amount} more can be minted today.", { amount: usdm(limit) }),
    advice: t("The limit refills continuously. Mint less, or come back later."),
  }),
  supply_cap: ({ limit }) => ({
    problem: t("XMS can support {amount} in total.", { amount: usdm(limit) }),
    advice: t("The cap is updated every three minutes. Mint less, or buy USDM in a pool."),
  }),
  epoch_budget: ({ limit }) => ({
    problem: t("Only {amount} can be redeemed right now.", { amount: usdm(limit) }),
    advice: t("The budget refills within three minutes. Redeem less, or let the rest wait in the queue."),
  }),
  day_budget: ({ limit }) => ({
    problem: t("Only {amount} can be redeemed today.", { amount: usdm(limit) }),
    advice: t("The budget refills continuously. Redeem less, or let the rest wait in the queue."),
  }),
  exit_budget: ({ limit }) => ({
    problem: t("Only {amount} can exit right now.", { amount: usdm(limit) }),
    advice: t("The budget refills over a day. Exit with less, or sell USDM in a pool."),
  }),
  bridge_limit: ({ limit }) => ({
    problem: t("Only {amount} can be transferred right now.", { amount: format(units(limit), 6) }),
    advice: t("The limit refills over a day. Send less, or the rest later."),
  }),
  queue_ahead: fixed(
    t("Other redemptions are waiting and come first."),
    t("Join the queue, or sell USDM in a pool."),
  ),
  reserve_short: fixed(t("The reserve does not hold enough XMS."), t("Redeem less, or exit to the assets.")),
  claim_minimum: fixed(t("The minimum for the queue is 10 USDM."), t("Adjust the amount.")),
  stress: fixed(
    t("The price of XMS is moving too fast."),
    t("Redemption resumes when the price has settled. You can join the queue now."),
  ),
  no_price: fixed(
    t("This asset has no current price."),
    t("Its price feeds are late. Try again in a few minutes."),
  ),
  below_stable_gate: fixed(
    t("This stablecoin is trading below its peg."),
    t("It is accepted again from {price}. Pay with another asset.", { price: formatDollars(995_000n, 3) }),
  ),
  bootstrap_level_one: fixed(
    t("Only stablecoins are accepted for now."),
    t("Other assets open once the treasury holds more."),
  ),
  class_limit: ({ limit }) => ({
    problem: t("The treasury has room for only {amount} more in this asset class.", {
      amount: formatDollars(units(limit)),
    }),
    advice: t("Pay less, or pay with a stablecoin."),
  }),
  asset_cap: fixed(
    t("The treasury's cap for this asset is reached."),
    t("Pay less, or pay with another asset."),
  ),
  min_out: fixed(t("The price has moved."), t("Check the new amount and try again.")),
  max_in: fixed(t("The price has moved."), t("Check the new amount and try again.")),
  deadline_passed: fixed(t("The transaction was signed too late."), t("Nothing happened. Try again.")),
  too_small: fixed(t("The amount is too small to receive anything."), t("Enter a larger amount.")),
  recovery: fixed(
    t("The treasury is in recovery, and USDM is exchanged for its assets."),
    t("Exit to a share of the assets instead."),
  ),
  paused: ({ limit }, now) => ({
    problem: t("This is paused."),
    advice:
      limit === "owner"
        ? t("The MarsDAO can unpause it.")
        : t("It unpauses by itself on {time}.", { time: time(limit, now) }),
  }),
  liquidity_short: fixed(t("The pool does not hold that much."), t("Enter a smaller amount.")),
  empty_pool: fixed(t("The pool is empty."), t("Swaps open once somebody provides liquidity.")),
  share_limit: fixed(
    t("The pool accepts no more of this asset."),
    t("Enter a smaller amount, or swap the other way."),
  ),
  no_power: fixed(
    t("You had no votes when this was proposed."),
    t("XMS that you stake now counts for the next proposal."),
  ),
  voted: fixed(t("You have already voted on this proposal."), t("A vote cannot be changed.")),
  power_short: ({ limit }) => ({
    problem: t("A proposal needs {amount} votes from its proposer.", { amount: format(units(limit), 6, 0) }),
    advice: t("Stake more XMS, or have votes delegated to you. They count from the next block."),
  }),
  window: ({ limit }, now) => {
    const [from, to] = (limit.match(/\d+/g) ?? []).map((seconds) => time(seconds, now));
    const advice =
      to === undefined
        ? t("It is possible from {time}.", { time: from })
        : t("It is possible from {from} to {to}.", { from, to });
    return {
      problem: t("This is not possible now."),
      advice: from ? advice : "",
    };
  },
  account_cap: fixed(t("This exceeds the sale's limit per address."), t("Enter a smaller amount.")),
  raise_short: ({ value, limit }) => ({
    problem: t("The launch would create {value}, but needs {limit}.", {
      value: usdm(value),
      limit: usdm(limit),
    }),
    advice: t("If nobody can launch in time, everyone gets their deposit back."),
  }),
  launch_terms: ({ message }) => ({
    problem: t("The launch conditions are not met: {message}.", { message }),
    advice: t("If nobody can launch in time, everyone gets their deposit back."),
  }),
  claimed: fixed(t("This has already been claimed."), t("It can be claimed only once.")),
  proof: fixed(t("The list does not match this campaign."), t("Use the list that was published for it.")),
  budget_short: fixed(t("The budget for this is used up, or not funded yet."), t("Try again later.")),
  wrong_status: fixed(
    t("This is not possible at the current stage."),
    t("Somebody else may have been faster. Check its status."),
  ),
  too_early: ({ limit }, now) => ({
    problem: t("It is too early for this."),
    advice: isDate(limit) ? t("It is possible from {time}.", { time: time(limit, now) }) : "",
  }),
  unreleased: ({ limit }, now) => ({
    problem: t("Nothing can be withdrawn yet."),
    advice: isDate(limit)
      ? t("The first part is released on {time}.", { time: time(limit, now) })
      : t("Nothing is unbonding."),
  }),
  date_closed: fixed(t("Trading for this maturity has ended."), t("Choose a later maturity.")),
  bad_debt: fixed(
    t("This maturity has bad debt."),
    t("Its notes are no longer traded. Choose another maturity."),
  ),
  collateral_short: fixed(
    t("There is not enough collateral for this debt."),
    t("Add collateral, or borrow less."),
  ),
  debt_cap: fixed(t("No more can be borrowed against this asset."), t("Use another asset, or borrow less.")),
  worn: fixed(t("This is being worn."), t("Take it off first.")),
  behind: fixed(t("Your last change has not reached staking yet."), t("Update your boost first.")),
  sold_out: fixed(t("This drop is sold out."), t("You may be able to buy one from a holder.")),
  not_on_list: fixed(
    t("The allowlist has no entry for you with this limit."),
    t("Wait for the public sale."),
  ),
  drop_limit: fixed(t("You have reached the limit per account."), t("This cannot be changed.")),
  bad_signature: fixed(
    t("No till of this shop signed this invoice."),
    t("Do not pay it. Ask the shop for a new one."),
  ),
  refund_limit: ({ limit }) => ({
    problem: t("Only {amount} can still be refunded.", { amount: usdm(limit) }),
    advice: t("Enter a smaller amount."),
  }),
  wrong_amount: fixed(t("The amount is not exactly the price."), t("Reload the page and try again.")),
  balance: fixed(t("The balance is too small for that."), t("Enter a smaller amount.")),
};

/** Codes without words of their own show the contracts' explanation, with value and limit. */
export function explain(refusal: Refusal, now: number): Explanation {
  const known = WORDS[refusal.code];
  if (known !== undefined) return known(refusal, now);
  const numbers =
    refusal.limit === ""
      ? ""
      : ` ${t("Value {value}, limit {limit}.", { value: refusal.value, limit: refusal.limit })}`;
  return {
    problem: explainCode(refusal.code) ?? refusal.message,
    advice: t("The contract says: {message}.", { message: refusal.message }) + numbers,
  };
}
