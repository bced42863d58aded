// What a transaction did, as sentences made from the events of the contracts.

import { type Asset, attributesOf, type Event, type Network, protocolEvents } from "mars-sdk";
import { buyerOf, invoiceName } from "../actions/pay-invoice";
import { formatAmount } from "../actions/preview";
import { tillTag } from "../actions/till";
import { listOf, t, translate } from "../i18n";
import { formatExact, inDollars, percent } from "../money/amount";
import { formatDate } from "../money/time";
import { describeTransfers } from "./describe-transfers";
import { isTopUp, type Move, movesOf } from "./moves";
import meanings from "./schema/events.json";
import type { SignedMessage } from "./signed";
import { capitalize, humanize } from "./words";

type Attributes = Record<string, string>;
/** The names of membership drops and tokens, by `drop 3` or `token 5`. */
export type ItemNames = Record<string, string | undefined>;
export type Formatters = {
  /** "You", the name of a contract, or the end of an address. */
  who: (address?: string) => string;
  /** The same within a sentence. */
  whom: (address?: string) => string;
  /** Whether it is the reader, for the form of a verb. */
  person: (address?: string) => "you" | "other";
  buyer: (payment: Attributes) => string;
  sum: (asset: string | undefined, amount?: string) => string;
  usdm: (amount?: string) => string;
  xms: (amount?: string) => string;
  /** Amounts, separated by commas, whose assets the event omits. The transfers to its contract have them. */
  paidIn: (event: Attributes, amounts?: string) => string;
  paidOut: (event: Attributes, amounts?: string) => string;
  /** A membership token by its name, once that has loaded. */
  item: (event: Attributes) => string;
  /** The signed message that caused an event, if it went straight to the event's contract. */
  message: (event: Attributes) => SignedMessage | undefined;
};

const LP_DECIMALS = 6;
/** Of a harvest, the vesting contract pays one part at once, and this many later. */
const LATER_PARTS = 59n;

const inNotes = (units = "0"): string => t("{count} notes", { count: formatExact(BigInt(units), 6) });
const withNotes = (w: Attributes): Attributes =>
  Number(w.notes) ? { ...w, amount: listOf([w.amount ?? "", inNotes(w.notes)]) } : w;

/** Events name a route only by its domain. */
function switchName(name = ""): string {
  const [, way, domain] = /^(out|home):(\d+)$/.exec(name) ?? [];
  if (way === undefined) return name;
  const of = t("Hyperlane domain {domain}", { domain });
  return way === "out" ? t("transfers to {of}", { of }) : t("deposits from {of}", { of });
}

const paidAtOnce = ({ amount = "0" }: Attributes): bigint =>
  BigInt(amount) - (BigInt(amount) / (LATER_PARTS + 1n)) * LATER_PARTS;

/** The attributes that can name whoever acted, the likeliest first. */
const SUBJECTS = "sender owner staker account borrower proposer voter creator feeder from recipient".split(
  " ",
);

/**
 * An event's attributes, with those that mean the same in every event in words. Its `amount` is in the asset that it
 * names, or else in XMS, and in USDM on a Hyperlane route. In an event with `usdm` and no asset, it is that USDM.
 */
function wordsOf(s: Attributes, { who, whom, person, sum, usdm, xms }: Formatters): Attributes {
  const subject = SUBJECTS.map((name) => s[name]).find(Boolean);
  const asset = s.asset ?? (s.denom && `native:${s.denom}`) ?? (s.token && `cw20:${s.token}`);
  const inOwn = asset ? (units: string) => sum(asset, units) : s.domain ? usdm : xms;
  const words: Attributes = { ...s, who: who(subject), person: person(subject), whom: whom(s.to) };
  if (s.usdm) words.amount = words.usdm = usdm(s.usdm);
  if (s.amount && (asset || !s.usdm)) words.amount = inOwn(s.amount);
  if (s.xms) words.xms = xms(s.xms);
  if (s.lp) words.count = formatExact(BigInt(s.lp), LP_DECIMALS);
  if (s.date) words.date = formatDate(Number(s.date), Number(s.date));
  return words;
}

type Sentence = (words: Attributes, attributes: Attributes, format: Formatters) => string;

const ofSettings: Sentence = (_, { _contract_address: at, what = "" }, { whom }) =>
  t("The settings of {contract} were changed ({what})", { contract: whom(at), what: humanize(what) });

const SENTENCES: Record<string, Sentence> = {
  mars_gateway_order: (w) =>
    w.recipient === w.owner
      ? t("{who} got {amount} through the gateway", w)
      : t("An order through the gateway sent {amount} to another chain", w),
  mars_outbox_withdrawn: (w) => t("{who} got back {amount} that had not reached another chain", w),
  mars_mint: (w) => t("{who} minted {usdm} for {amount}", w),
  mars_redeem: (w) => t("{who} redeemed {usdm} for {xms}", w),
  mars_claim_queued: (w) => t("{amount} joined the queue as claim {id}", w),
  mars_claim_settled: ({ who }, s, { usdm, xms }) =>
    t("{who} got {paid} for {burned} from the queue", { who, paid: xms(s.paid), burned: usdm(s.burned) }),
  mars_claim_cancelled: ({ who }, s, { usdm }) =>
    t("{who} took back {amount} from the queue", { who, amount: usdm(s.returned) }),
  mars_basket_claimed: ({ who, amount, paid = "" }, _, { sum }) => {
    const sums = [...paid.matchAll(/(\d+) ?([^,]+)/g)].map(([, units, asset]) => sum(asset, units));
    const assets = listOf(sums) || t("assets of the treasury");
    return t("{who} cashed out {amount} for {assets}", { who, amount, assets });
  },
  mars_swap: ({ who }, s, { sum }) => {
    const [offered, received] = [sum(s.offer, s.offered), sum(s.ask, s.received)];
    return t("{who} swapped {offered} for {received}", { who, offered, received });
  },
  mars_liquidity_added: ({ who, pool }, s, { paidIn }) =>
    t("{who} added liquidity to pool {pool}: {amounts}", { who, pool, amounts: paidIn(s, s.amounts) }),
  mars_liquidity_removed: ({ who, pool }, s, { paidOut }) =>
    t("{who} removed liquidity from pool {pool}: {amounts}", { who, pool, amounts: paidOut(s, s.amounts) }),
  mars_pool: (w) => t("{who} created pool {pool}", w),
  mars_fees: (w) => t("Fees of {amount} went to the collector", w),
  mars_fees_converted: (w) => t("Fees of {amount} were converted to {xms}", w),
  mars_fees_distributed: (_, s, { xms }) =>
    t("{amount} of fees are being paid to stakers", { amount: xms(s.to_stakers) }),
  mars_stake: (w) => t("{who} staked {amount}", w),
  mars_unstake: (w) => t("{who} unstaked {amount}", w),
  mars_withdraw: (w) => t("{who} withdrew {amount}", w),
  mars_claim: (w) =>
    w.restaked === "true"
      ? t("{who} staked {amount} of rewards", w)
      : t("{who} claimed {amount} of rewards", w),
  mars_delegate: (w) => t("{who} delegated the votes of {amount} to {whom}", w),
  mars_stream: (w) => t("{amount} are being paid to stakers", w),
  mars_proposal: (w) => t("{who} created proposal {proposal}", w),
  mars_vote: ({ who, choice, proposal, power }, _, { xms }) =>
    t(
      "{who} {choice, select, for {voted for} against {voted against} other {abstained on}} proposal {proposal} with {amount}",
      { who, choice, proposal, amount: xms(power) },
    ),
  mars_queue: (w) => t("Proposal {proposal} was queued", w),
  mars_execute: (w) => t("{who} executed proposal {proposal}", w),
  mars_veto: (w) => t("The guardian vetoed proposal {proposal}", w),
  mars_cancel: (w) => t("Proposal {proposal} was cancelled", w),
  mars_limits: ofSettings,
  mars_dao: ofSettings,
  mars_reserve_funded: (w) => t("{who} added {amount} to the reserve", w),
  mars_surplus_funded: (w) => t("{who} gave {amount} to the treasury as surplus", w),
  mars_pause: ({ who }, s) => t("{who} paused {switch}", { who, switch: switchName(s.switch) }),
  mars_unpause: ({ who }, s) => t("{who} unpaused {switch}", { who, switch: switchName(s.switch) }),
  mars_feed: ({ who, asset, price = "" }, _, { sum }) =>
    t("{who} reported {asset} at {price}", { who, asset: sum(asset), price: inDollars(price) }),
  mars_raise_deposit: ({ who }, s, { paidIn }) =>
    t("{who} deposited {amount}", { who, amount: paidIn(s, s.amount) }),
  mars_raise_claim: ({ who, amount }, s, { usdm, paidOut }) =>
    s.part === "refund"
      ? t("{who} claimed a refund of {amount}", { who, amount: paidOut(s, s.amount) })
      : t("{who} claimed {amount}", { who, amount: s.part === "usdm" ? usdm(s.amount) : amount }),
  mars_grant: (w) => (w.repeats ? t("It is released over time") : t("{who} received {amount} in vesting", w)),
  mars_vested: (w) => t("{who} received {amount} from vesting", w),
  mars_airdrop: (w) => t("{who} claimed {amount} from the airdrop {campaign}", w),
  mars_lp_staked: (w) => t("{who} staked {count} LP tokens of pool {pool}", w),
  mars_lp_unstaked: (w) => t("{who} unstaked {count} LP tokens of pool {pool}", w),
  mars_harvest: ({ who, amount }, s, { xms }) => {
    const [now, later] = [xms(`${paidAtOnce(s)}`), xms(`${BigInt(s.amount ?? 0) - paidAtOnce(s)}`)];
    return t("{who} collected rewards of {amount}: {now} now, and {later} over time", {
      who,
      amount,
      now,
      later,
    });
  },
  mars_notes_bought: (w, s, { usdm }) => {
    const loan = { ...w, notes: usdm(s.notes) };
    return t("{who} lent {amount}, and {person, select, you {get} other {gets}} {notes} on {date}", loan);
  },
  mars_notes_sold: ({ who, date, amount, notes }) =>
    t("{who} sold {notes} due {date} for {amount}", { who, date, amount, notes: inNotes(notes) }),
  mars_notes_moved: ({ who, whom, date, notes }, _, { usdm }) =>
    t("{who} transferred {amount} due {date} to {whom}", { who, whom, date, amount: usdm(notes) }),
  mars_notes_paid: (w) => t("{who} got {amount} back from lending", w),
  mars_term_provided: (w) => t("{who} provided {amount} for loans until {date}", withNotes(w)),
  mars_term_withdrawn: (w) => t("{who} withdrew {amount} from a lending pool", withNotes(w)),
  mars_collateral_moved: (w) =>
    w.direction === "in"
      ? t("{who} locked {amount} as collateral", w)
      : t("{who} withdrew {amount} of collateral", w),
  mars_borrowed: (w, s, { usdm }) => {
    const loan = { ...w, debt: usdm(s.debt) };
    return t("{who} borrowed {amount}, and {person, select, you {owe} other {owes}} {debt} on {date}", loan);
  },
  mars_repaid: (w, s, { person }) =>
    person(s.borrower) === "you" && s.sender !== s.borrower
      ? t("{who} repaid {amount} of your loan", w)
      : t("{who} repaid {amount}", w),
  mars_liquidated: ({ who, usdm }, s, { person, sum }) => {
    const [taken, yours] = [sum(s.asset, s.taken), person(s.borrower) === "you"];
    // A foreclosure is a liquidation for which nobody pays.
    if (s.usdm === "0")
      return yours
        ? t("Your loan was foreclosed: {taken} of your collateral went to the lenders", { taken })
        : t("{who} foreclosed on {taken} of collateral", { who, taken });
    return yours
      ? t("Your loan was liquidated: {taken} of your collateral repaid {usdm}", { taken, usdm })
      : t("{who} liquidated {usdm} of debt for {taken}", { who, usdm, taken });
  },
  mars_collateral_claimed: (w) => t("{who} collected {amount} of foreclosed collateral", w),
  mars_merchant: ({ merchant }, s, { message, whom }) => {
    const shop = { merchant, name: `\u2068${s.name}\u2069`, owner: whom(s.owner), payout: whom(s.payout) };
    const { name, fields: { merchant: _, keys, ...others } = {} } = message(s) ?? {};
    if (name === "open_merchant") return t('Shop {merchant}, "{name}", was opened', shop);
    if (!Array.isArray(keys) || Object.values(others).some((each) => each !== null))
      return t('Shop {merchant} is now "{name}", belongs to {owner}, and pays {payout}', shop);
    const tills = keys.map(tillTag).join(", ") || t("None");
    return t("The tills of shop {merchant} are now: {tills}", { merchant, tills });
  },
  mars_payment: (w, s, { who, buyer }) => {
    const paid = { ...w, who: who(buyer(s)), invoice: invoiceName(s.invoice ?? "") };
    return t("{who} paid {amount} for invoice {invoice} of shop no. {merchant}", paid);
  },
  mars_refund: (w) => t("Shop {merchant} refunded {amount}", w),
  mars_minted: ({ who }, s, { item, paidIn }) =>
    Number(s.price)
      ? t("{who} bought {item} for {amount}", { who, item: item(s), amount: paidIn(s, s.price) })
      : t("{who} got {item}", { who, item: item(s) }),
  mars_forged: ({ who, level }, s, { item }) =>
    t("{who} forged {item} to level {level}", { who, level, item: item(s) }),
  mars_worn: ({ who, person, boost }) => {
    const worn = { who, person, percent: percent(Number(boost)) };
    return t("{who} now {person, select, you {earn} other {earns}} {percent} more", worn);
  },
  mars_bridge_out: ({ who, amount, receiver }) =>
    t("{who} sent {amount} to …{receiver} on another chain", { who, amount, receiver: receiver?.slice(-5) }),
  mars_bridge_home: ({ amount, receiver }, _, { who }) =>
    t("{who} got {amount} from another chain", { who: who(receiver), amount }),
  mars_bridge_arrived: (w) => t("{amount} arrived on another chain", w),
  mars_bridge_refunded: (w) => t("{who} got {amount} back, which did not arrive on another chain", w),
  mars_bridge_owed: ({ who, amount }, s, { whom }) =>
    s.amount === "0"
      ? t("{who} received an outstanding bridge refund", { who })
      : t("The bridge owes {amount} to {whom}", { amount, whom: whom(s.owner) }),
  mars_route_sent: (w) => t("{who} sent {amount} over Hyperlane", w),
  mars_route_returned: ({ who }, s, { usdm }) => {
    const paid = { who, amount: usdm(s.amount), unpaid: usdm(s.unpaid) };
    return s.unpaid === "0"
      ? t("{who} got {amount} from another chain", paid)
      : t("{who} got an installment of {amount} from another chain, with {unpaid} to follow", paid);
  },
  mars_route_refilled: (w) => t("{who} gave {amount} to the escrow of a Hyperlane route", w),
  mars_recovery_started: () => t("The treasury went into recovery"),
  mars_recovery_ended: () => t("The treasury left recovery"),
};

/** The events with only a meaning that name their amount. */
const WITH_AMOUNT = /^mars_(allocated|beneficiary|given_back|lost_burned|taken_back|venue_(un)?staked)$/;

/** Details of other events of the same transaction. */
const DETAILS = new Set([
  ...["mars_hop", "mars_epoch", "mars_message", "mars_date_opened"],
  ...["mars_boost", "mars_lp_boost", "mars_term_reserve", "mars_token_reward"],
  ...["mars_to_coins", "mars_from_coins"],
]);

/** What the schema says of all other events. */
export const MEANINGS = new Map(
  Object.entries(meanings)
    .filter(([name]) => name.startsWith("mars_") && !(name in SENTENCES || DETAILS.has(name)))
    .map(([name, meaning]) => [name, meaning.replace(/\.$/, "")]),
);

/** The sentences of a transaction, without full stops. `you` is the account of the reader. */
export function describe(
  network: Network,
  events: Event[],
  you?: string,
  names: ItemNames = {},
  messages: SignedMessage[] = [],
): string[] {
  const said = ownEvents(network, events).filter(isWorthTelling).flatMap(withoutRepeats);
  // Other messages of the same transaction can be plain transfers.
  const explained = new Set(said.map(({ attributes }) => attributes.msg_index));
  const isPlain = (event: Event) =>
    !explained.has(undefined) && !explained.has(attributesOf(event).msg_index) && !isTopUp(event);
  const moves = events.flatMap((event) => (isPlain(event) ? [] : movesOf(network, event)));
  /** The amounts that were put into words. The sentences use only some. */
  const sums: string[] = [];
  const amount = (asset: Asset, units?: string) => {
    if (units === undefined) return asset.symbol;
    sums.unshift(formatAmount({ asset, amount: BigInt(units) }));
    return sums[0] ?? "";
  };
  const moved = (list: string, isMeant: (move: Move) => boolean): string => {
    const found: Asset[] = [];
    const parts = list.split(",").flatMap((units) => {
      if (!Number(units)) return [];
      const fits = (move: Move) => `${move.amount}` === units && !found.includes(move.asset) && isMeant(move);
      const asset = moves.find(fits)?.asset;
      if (asset === undefined) return t("{count} base units", { count: formatExact(BigInt(units), 0) });
      found.push(asset);
      return amount(asset, units);
    });
    return listOf(parts) || t("nothing");
  };
  const formatters: Formatters = {
    who: (address = "") => (address === you ? t("You") : capitalize(nameOf(network, address))),
    whom: (address = "") => (address === you ? t("you") : nameOf(network, address)),
    person: (address) => (address === you ? "you" : "other"),
    buyer: ({ payer = "", refund_to = "" }) => buyerOf(network, { payer, refund_to }),
    sum: (asset = "", units) =>
      amount(
        asset.startsWith("native:")
          ? network.assetOfCoin(asset.slice("native:".length))
          : network.assetOf(asset),
        units,
      ),
    usdm: (units) => amount(network.asset("USDM"), units),
    xms: (units) => amount(network.asset("XMS"), units),
    paidIn: (s, list = "") => moved(list, ({ to }) => to === s._contract_address),
    paidOut: (s, list = "") => moved(list, ({ from }) => from === s._contract_address),
    item: ({ drop, number, token_id }) => {
      const series = names[`drop ${drop}`];
      const name = series === undefined ? names[`token ${token_id}`] : `${series} #${number}`;
      return name === undefined
        ? t("membership token {tokenId}", { tokenId: token_id })
        : `\u2068${name}\u2069`;
    },
    message: (s) => [messages[Number(s.msg_index)]].find((each) => each?.to === s._contract_address),
  };
  if (said.length === 0) return describeTransfers(network, events, formatters);
  const told = said.map(({ name, attributes: s }) => {
    const words = wordsOf(s, formatters);
    return SENTENCES[name]?.(words, s, formatters) ?? meaningOf(name, words);
  });
  // A sentence that names no amount is followed by its contract's transfers.
  const vague = said.filter((_, at) => !sums.some((sum) => hasAmount(told[at], sum)));
  const untold = moves.filter(
    (move) =>
      move.amount > 0n &&
      vague.some(({ attributes: s }) => [move.from, move.to].includes(s._contract_address)) &&
      !told.some((sentence) => hasAmount(sentence, formatAmount(move))),
  );
  const plain = describeTransfers(network, events.filter(isPlain), formatters);
  return [...told, ...untold.map((move) => describeMove(network, move, you)), ...plain];
}

/** 15 USDC does not count as 5 USDC. */
const hasAmount = (sentence = "", amount: string): boolean =>
  sentence.split(amount).some((before, at, parts) => at < parts.length - 1 && !/[\d.,]$/.test(before));

/** The events of the protocol's own contracts. Any other can emit one with the same name. */
export const ownEvents = (network: Network, events: Event[]): Said[] =>
  protocolEvents(events).filter(({ attributes: s }) => network.contractAt(s._contract_address ?? ""));

type Said = { name: string; attributes: Attributes };

function isWorthTelling({ name, attributes: s }: Said, at: number, all: Said[]): boolean {
  // A payment without change.
  if (name === "mars_gateway_order") return s.amount !== "0";
  // To change an item is to take one off first.
  if (name === "mars_worn")
    return !all.slice(at + 1).some((next) => next.name === name && next.attributes.account === s.account);
  return !DETAILS.has(name);
}

/** Some amounts pass through two contracts, or two steps of one, and each reports them. */
function withoutRepeats(said: Said, at: number, all: Said[]): Said[] {
  const { name, attributes: s } = said;
  const first = all.find(
    ({ name, attributes: { amount, staker, account = staker } }) =>
      /^mars_(claim|harvest|airdrop|raise_claim)$/.test(name) &&
      amount === s.amount &&
      account === (s.account ?? s.staker),
  );
  if (name === "mars_stake" && first?.attributes.restaked === "true") return [];
  if (name === "mars_grant" && first)
    return s.plan === "harvest" ? [] : [{ name, attributes: { ...s, repeats: "true" } }];
  const grant = all[at - 1]?.attributes;
  if (name !== "mars_vested" || grant?.plan !== "harvest" || grant.account !== s.account) return [said];
  // A harvest also pays out what earlier ones have released.
  const earlier = BigInt(s.amount ?? 0) - paidAtOnce(grant);
  return earlier > 0n ? [{ name, attributes: { ...s, amount: `${earlier}` } }] : [];
}

/** The names of actions, as on their buttons, by the names of their messages. */
const VERBS: [messages: string, verb: string][] = [
  ["transfer ibc_transfer transfer_nft", t("Send")],
  ["swap swap_exact_out", t("Swap")],
  ["mint", t("Mint")],
  ["redeem", t("Redeem")],
  ["claim_basket", t("Cash out")],
  ["provide provide_up_to", t("Provide")],
  ["withdraw withdraw_one take", t("Withdraw")],
  ["stake rebond", t("Stake")],
  ["unstake", t("Unstake")],
  ["deposit", t("Deposit")],
  ["claim claim_collateral claim_trades harvest", t("Claim")],
  ["borrow", t("Borrow")],
  ["repay", t("Repay")],
  ["roll", t("Extend")],
  ["lend", t("Lend")],
  ["sell", t("Sell")],
  ["buy", t("Buy")],
  ["pay", t("Pay")],
  ["refund", t("Refund")],
  ["propose", t("Propose")],
  ["vote", t("Vote")],
  ["execute", t("Execute")],
  ["delegate", t("Delegate")],
  ["forge", t("Forge")],
];

/** What a transaction that failed was to do. It has no events, and its sender can put any text in a message's name. */
export const describeAttempt = (messages: SignedMessage[]): string[] =>
  messages.flatMap(({ name, pays }) => {
    const verb = VERBS.find(([names]) => names.split(" ").includes(name))?.[1];
    if (verb === undefined) return [];
    return pays.length > 0 ? t("{verb} {amount}", { verb, amount: listOf(pays.map(formatAmount)) }) : verb;
  });

function meaningOf(name: string, words: Attributes): string {
  const meaning = translate(MEANINGS.get(name) ?? name);
  const amount = name === "mars_loss" ? inNotes(words.notes) : WITH_AMOUNT.test(name) && words.amount;
  return amount ? `${meaning} (${amount})` : meaning;
}

export function describeMove(network: Network, move: Move, you: string | undefined): string {
  // A mint comes from the token, and a burn goes to it.
  const token = "cw20" in move.asset.id ? move.asset.id.cw20 : "";
  const { from = token, to = token } = move;
  return t("{who} sent {amount} to {whom}", {
    who: from === you ? t("You") : capitalize(nameOf(network, from)),
    amount: formatAmount(move),
    whom: to === you ? t("you") : nameOf(network, to),
  });
}

/** "the treasury contract", or the end of an unknown address. */
export function nameOf(network: Network, address: string): string {
  const contract = network.contractAt(address);
  return contract === undefined ? `…${address.slice(-5)}` : t("the {contract} contract", { contract });
}
