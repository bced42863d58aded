// What a transaction did, as sentences made from the events of the contracts.

import { type Asset, type AssetAmount, type Event, type Network, protocolEvents } from "mars-sdk";
import { buyerOf, invoiceName } from "../actions/pay-invoice";
import { formatAmount } from "../actions/preview";
import { tillTag } from "../actions/till";
import { listOf, t, translate } from "../i18n";
import { formatExact, inDollars, percent } from "../money/amount";
import { formatDate } from "../money/time";
import { describeTransfers } from "./describe-transfers";
import { type Move, movesOf } from "./moves";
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
  lp: (amount?: string) => string;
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

const day = (date = "0") => formatDate(Number(date), Number(date));

const inNotes = (units = "0"): string => t("{count} notes", { count: formatExact(BigInt(units), 6) });
const withNotes = (usdm: string, notes?: string): string =>
  Number(notes) ? listOf([usdm, inNotes(notes)]) : usdm;

/** Events name a route only by its domain. */
function switchName(name = ""): string {
  const [, way, domain] = /^(out|home):(\d+)$/.exec(name) ?? [];
  if (way === undefined) return name;
  const of = t("Hyperlane domain {domain}", { domain });
  return way === "out" ? t("transfers to {of}", { of }) : t("deposits from {of}", { of });
}

const paidAtOnce = ({ amount = "0" }: Attributes): bigint =>
  BigInt(amount) - (BigInt(amount) / (LATER_PARTS + 1n)) * LATER_PARTS;

const ofSettings = (s: Attributes, { whom }: Formatters): string =>
  t("The settings of {contract} were changed ({what})", {
    contract: whom(s._contract_address),
    what: humanize(s.what ?? ""),
  });

const SENTENCES: Record<string, (attributes: Attributes, format: Formatters) => string> = {
  mars_gateway_order: (s, { who, sum }) => {
    const amount = sum(`native:${s.denom}`, s.amount);
    return s.recipient === s.owner
      ? t("{who} got {amount} through the gateway", { who: who(s.owner), amount })
      : t("An order through the gateway sent {amount} to another chain", { amount });
  },
  mars_outbox_withdrawn: (s, { who, sum }) =>
    t("{who} got back {amount} that had not reached another chain", {
      who: who(s.owner),
      amount: sum(`native:${s.denom}`, s.amount),
    }),
  mars_mint: (s, { who, usdm, sum }) =>
    t("{who} minted {usdm} for {amount}", {
      who: who(s.sender),
      usdm: usdm(s.usdm),
      amount: sum(s.asset, s.amount),
    }),
  mars_redeem: (s, { who, usdm, xms }) =>
    t("{who} redeemed {usdm} for {xms}", { who: who(s.sender), usdm: usdm(s.usdm), xms: xms(s.xms) }),
  mars_claim_queued: (s, { usdm }) =>
    t("{amount} joined the queue as claim {id}", { amount: usdm(s.usdm), id: s.id }),
  mars_claim_settled: (s, { who, usdm, xms }) =>
    t("{who} got {paid} for {burned} from the queue", {
      who: who(s.owner),
      paid: xms(s.paid),
      burned: usdm(s.burned),
    }),
  mars_claim_cancelled: (s, { who, usdm }) =>
    t("{who} took back {amount} from the queue", { who: who(s.owner), amount: usdm(s.returned) }),
  mars_basket_claimed: (s, { who, usdm, sum }) => {
    const paid = (s.paid ?? "").split(",").flatMap((part) => {
      const [, amount, asset] = /^(\d+)(.+)$/.exec(part.trim()) ?? [];
      return amount === undefined ? [] : [sum(asset?.trim(), amount)];
    });
    const assets = paid.length === 0 ? t("assets of the treasury") : listOf(paid);
    return t("{who} cashed out {amount} for {assets}", { who: who(s.owner), amount: usdm(s.usdm), assets });
  },
  mars_swap: (s, { who, sum }) =>
    t("{who} swapped {offered} for {received}", {
      who: who(s.sender),
      offered: sum(s.offer, s.offered),
      received: sum(s.ask, s.received),
    }),
  mars_liquidity_added: (s, { who, paidIn }) =>
    t("{who} added liquidity to pool {pool}: {amounts}", {
      who: who(s.sender),
      amounts: paidIn(s, s.amounts),
      pool: s.pool,
    }),
  mars_liquidity_removed: (s, { who, paidOut }) =>
    t("{who} removed liquidity from pool {pool}: {amounts}", {
      who: who(s.sender),
      amounts: paidOut(s, s.amounts),
      pool: s.pool,
    }),
  mars_pool: (s, { who }) => t("{who} created pool {pool}", { who: who(s.creator), pool: s.pool }),
  mars_fees: (s, { sum }) => t("Fees of {amount} went to the collector", { amount: sum(s.asset, s.amount) }),
  mars_fees_converted: (s, { sum, xms }) =>
    t("Fees of {amount} were converted to {xms}", { amount: sum(s.asset, s.amount), xms: xms(s.xms) }),
  mars_fees_distributed: (s, { xms }) =>
    t("{amount} of fees are being paid to stakers", { amount: xms(s.to_stakers) }),
  mars_stake: (s, { who, xms }) => t("{who} staked {amount}", { who: who(s.staker), amount: xms(s.amount) }),
  mars_unstake: (s, { who, xms }) =>
    t("{who} unstaked {amount}", { who: who(s.staker), amount: xms(s.amount) }),
  mars_withdraw: (s, { who, xms }) =>
    t("{who} withdrew {amount}", { who: who(s.staker), amount: xms(s.amount) }),
  mars_claim: (s, { who, xms }) =>
    s.restaked === "true"
      ? t("{who} staked {amount} of rewards", { who: who(s.staker), amount: xms(s.amount) })
      : t("{who} claimed {amount} of rewards", { who: who(s.staker), amount: xms(s.amount) }),
  mars_delegate: (s, { who, whom, xms }) =>
    t("{who} delegated the votes of {amount} to {whom}", {
      who: who(s.staker),
      amount: xms(s.amount),
      whom: whom(s.to),
    }),
  mars_stream: (s, { xms }) => t("{amount} are being paid to stakers", { amount: xms(s.amount) }),
  mars_proposal: (s, { who }) =>
    t("{who} created proposal {proposal}", { who: who(s.proposer), proposal: s.proposal }),
  mars_vote: (s, { who, xms }) =>
    t(
      "{who} {choice, select, for {voted for} against {voted against} other {abstained on}} proposal {proposal} with {amount}",
      { who: who(s.voter), choice: s.choice, proposal: s.proposal, amount: xms(s.power) },
    ),
  mars_queue: (s) => t("Proposal {proposal} was queued", { proposal: s.proposal }),
  mars_execute: (s, { who }) =>
    t("{who} executed proposal {proposal}", { who: who(s.sender), proposal: s.proposal }),
  mars_veto: (s) => t("The guardian vetoed proposal {proposal}", { proposal: s.proposal }),
  mars_cancel: (s) => t("Proposal {proposal} was cancelled", { proposal: s.proposal }),
  mars_reserve_funded: (s, { who, xms }) =>
    t("{who} added {amount} to the reserve", { who: who(s.sender), amount: xms(s.amount) }),
  mars_surplus_funded: (s, { who, sum }) =>
    t("{who} gave {amount} to the treasury as surplus", {
      who: who(s.sender),
      amount: sum(s.asset, s.amount),
    }),
  mars_pause: (s, { who }) =>
    t("{who} paused {switch}", { who: who(s.sender), switch: switchName(s.switch) }),
  mars_unpause: (s, { who }) =>
    t("{who} unpaused {switch}", { who: who(s.sender), switch: switchName(s.switch) }),
  mars_feed: (s, { who, sum }) =>
    t("{who} reported {asset} at {price}", {
      who: who(s.feeder),
      asset: sum(s.asset),
      price: inDollars(s.price ?? ""),
    }),
  mars_raise_deposit: (s, { who, paidIn }) =>
    t("{who} deposited {amount}", { who: who(s.account), amount: paidIn(s, s.amount) }),
  mars_raise_claim: (s, { who, usdm, xms, paidOut }) =>
    s.part === "refund"
      ? t("{who} claimed a refund of {amount}", { who: who(s.account), amount: paidOut(s, s.amount) })
      : t("{who} claimed {amount}", {
          who: who(s.account),
          amount: (s.part === "usdm" ? usdm : xms)(s.amount),
        }),
  mars_grant: (s, { who, xms }) =>
    s.repeats
      ? t("It is released over time")
      : t("{who} received {amount} in vesting", { who: who(s.account), amount: xms(s.amount) }),
  mars_vested: (s, { who, xms }) =>
    t("{who} received {amount} from vesting", { who: who(s.account), amount: xms(s.amount) }),
  mars_airdrop: (s, { who, xms }) =>
    t("{who} claimed {amount} from the airdrop {campaign}", {
      who: who(s.account),
      amount: xms(s.amount),
      campaign: s.campaign,
    }),
  mars_lp_staked: (s, { who, lp }) =>
    t("{who} staked {count} LP tokens of pool {pool}", { who: who(s.staker), count: lp(s.lp), pool: s.pool }),
  mars_lp_unstaked: (s, { who, lp }) =>
    t("{who} unstaked {count} LP tokens of pool {pool}", {
      who: who(s.staker),
      count: lp(s.lp),
      pool: s.pool,
    }),
  mars_harvest: (s, { who, xms }) =>
    t("{who} collected rewards of {amount}: {now} now, and {later} over time", {
      who: who(s.staker),
      amount: xms(s.amount),
      now: xms(`${paidAtOnce(s)}`),
      later: xms(`${BigInt(s.amount ?? 0) - paidAtOnce(s)}`),
    }),
  mars_limits: ofSettings,
  mars_dao: ofSettings,
  mars_notes_bought: (s, { who, person, usdm }) =>
    t("{who} lent {amount}, and {person, select, you {get} other {gets}} {notes} on {date}", {
      who: who(s.account),
      person: person(s.account),
      amount: usdm(s.usdm),
      notes: usdm(s.notes),
      date: day(s.date),
    }),
  mars_notes_sold: (s, { who, usdm }) =>
    t("{who} sold {notes} due {date} for {amount}", {
      notes: inNotes(s.notes),
      who: who(s.account),
      date: day(s.date),
      amount: usdm(s.usdm),
    }),
  mars_notes_moved: (s, { who, whom, usdm }) =>
    t("{who} transferred {amount} due {date} to {whom}", {
      who: who(s.from),
      amount: usdm(s.notes),
      date: day(s.date),
      whom: whom(s.to),
    }),
  mars_notes_paid: (s, { who, usdm }) =>
    t("{who} got {amount} back from lending", { who: who(s.account), amount: usdm(s.usdm) }),
  mars_term_provided: (s, { who, usdm }) =>
    t("{who} provided {amount} for loans until {date}", {
      who: who(s.account),
      amount: withNotes(usdm(s.usdm), s.notes),
      date: day(s.date),
    }),
  mars_term_withdrawn: (s, { who, usdm }) =>
    t("{who} withdrew {amount} from a lending pool", {
      who: who(s.account),
      amount: withNotes(usdm(s.usdm), s.notes),
    }),
  mars_collateral_moved: (s, { who, sum }) =>
    s.direction === "in"
      ? t("{who} locked {amount} as collateral", { who: who(s.borrower), amount: sum(s.asset, s.amount) })
      : t("{who} withdrew {amount} of collateral", { who: who(s.borrower), amount: sum(s.asset, s.amount) }),
  mars_borrowed: (s, { who, person, usdm }) =>
    t("{who} borrowed {amount}, and {person, select, you {owe} other {owes}} {debt} on {date}", {
      who: who(s.borrower),
      person: person(s.borrower),
      amount: usdm(s.usdm),
      debt: usdm(s.debt),
      date: day(s.date),
    }),
  mars_repaid: (s, { who, person, usdm }) =>
    person(s.borrower) === "you" && s.sender !== s.borrower
      ? t("{who} repaid {amount} of your loan", { who: who(s.sender), amount: usdm(s.usdm) })
      : t("{who} repaid {amount}", { who: who(s.sender), amount: usdm(s.usdm) }),
  mars_liquidated: (s, { who, person, usdm, sum }) => {
    const [taken, yours] = [sum(s.asset, s.taken), person(s.borrower) === "you"];
    // A foreclosure is a liquidation for which nobody pays.
    if (s.usdm === "0")
      return yours
        ? t("Your loan was foreclosed: {taken} of your collateral went to the lenders", { taken })
        : t("{who} foreclosed on {taken} of collateral", { who: who(s.sender), taken });
    return yours
      ? t("Your loan was liquidated: {taken} of your collateral repaid {usdm}", { taken, usdm: usdm(s.usdm) })
      : t("{who} liquidated {usdm} of debt for {taken}", { who: who(s.sender), usdm: usdm(s.usdm), taken });
  },
  mars_collateral_claimed: (s, { who, sum }) =>
    t("{who} collected {amount} of foreclosed collateral", {
      who: who(s.account),
      amount: sum(s.asset, s.amount),
    }),
  mars_merchant: (s, { message, whom }) => {
    const shop = { merchant: s.merchant, name: `\u2068${s.name}\u2069` };
    const { name, fields: { merchant: _, keys, ...others } = {} } = message(s) ?? {};
    if (name === "open_merchant") return t('Shop {merchant}, "{name}", was opened', shop);
    if (Array.isArray(keys) && Object.values(others).every((each) => each === null))
      return t("The tills of shop {merchant} are now: {tills}", {
        ...shop,
        tills: keys.map(tillTag).join(", ") || t("None"),
      });
    const parties = { owner: whom(s.owner), payout: whom(s.payout) };
    return t('Shop {merchant} is now "{name}", belongs to {owner}, and pays {payout}', {
      ...shop,
      ...parties,
    });
  },
  mars_payment: (s, { who, buyer, usdm }) =>
    t("{who} paid {amount} for invoice {invoice} of shop no. {merchant}", {
      who: who(buyer(s)),
      amount: usdm(s.usdm),
      invoice: invoiceName(s.invoice ?? ""),
      merchant: s.merchant,
    }),
  mars_refund: (s, { usdm }) =>
    t("Shop {merchant} refunded {amount}", { merchant: s.merchant, amount: usdm(s.usdm) }),
  mars_minted: (s, { who, paidIn, ...format }) => {
    const item = format.item(s);
    return Number(s.price)
      ? t("{who} bought {item} for {amount}", { who: who(s.owner), item, amount: paidIn(s, s.price) })
      : t("{who} got {item}", { who: who(s.owner), item });
  },
  mars_forged: (s, { who, item }) =>
    t("{who} forged {item} to level {level}", { who: who(s.owner), item: item(s), level: s.level }),
  mars_worn: (s, { who, person }) =>
    t("{who} now {person, select, you {earn} other {earns}} {percent} more", {
      who: who(s.account),
      person: person(s.account),
      percent: percent(Number(s.boost)),
    }),
  mars_bridge_out: (s, { who, sum }) =>
    t("{who} sent {amount} to …{receiver} on another chain", {
      who: who(s.sender),
      amount: sum(`cw20:${s.token}`, s.amount),
      receiver: s.receiver?.slice(-5),
    }),
  mars_bridge_home: (s, { who, sum }) =>
    t("{who} got {amount} from another chain", {
      who: who(s.receiver),
      amount: sum(`cw20:${s.token}`, s.amount),
    }),
  mars_bridge_arrived: (s, { sum }) =>
    t("{amount} arrived on another chain", { amount: sum(`cw20:${s.token}`, s.amount) }),
  mars_bridge_refunded: (s, { who, sum }) =>
    t("{who} got {amount} back, which did not arrive on another chain", {
      who: who(s.sender),
      amount: sum(`cw20:${s.token}`, s.amount),
    }),
  mars_bridge_owed: (s, { who, whom, sum }) =>
    s.amount === "0"
      ? t("{who} received an outstanding bridge refund", { who: who(s.owner) })
      : t("The bridge owes {amount} to {whom}", {
          amount: sum(`cw20:${s.token}`, s.amount),
          whom: whom(s.owner),
        }),
  mars_route_sent: (s, { who, usdm }) =>
    t("{who} sent {amount} over Hyperlane", { who: who(s.sender), amount: usdm(s.amount) }),
  mars_route_returned: (s, { who, usdm }) => {
    const paid = { who: who(s.recipient), amount: usdm(s.amount), unpaid: usdm(s.unpaid) };
    return s.unpaid === "0"
      ? t("{who} got {amount} from another chain", paid)
      : t("{who} got an installment of {amount} from another chain, with {unpaid} to follow", paid);
  },
  mars_route_refilled: (s, { who, usdm }) =>
    t("{who} gave {amount} to the escrow of a Hyperlane route", {
      who: who(s.sender),
      amount: usdm(s.amount),
    }),
  mars_recovery_started: () => t("The treasury went into recovery"),
  mars_recovery_ended: () => t("The treasury left recovery"),
};
type Amount = (attributes: Attributes, format: Formatters) => string;

const ofAsset: Amount = (s, { sum }) => sum(s.asset, s.amount);
const ofCoin: Amount = (s, { sum }) => sum(`native:${s.denom}`, s.amount);
const ofXms: Amount = (s, { xms }) => xms(s.amount);

/** The amounts of events that have only a meaning. Any other transfer of their contracts gets a sentence of its own. */
const AMOUNTS: Record<string, Amount> = {
  mars_allocated: (s, { usdm }) => usdm(s.usdm),
  mars_beneficiary: ofXms,
  mars_given_back: ofAsset,
  mars_loss: (s) => inNotes(s.notes),
  mars_lost_burned: ofCoin,
  mars_taken_back: ofAsset,
  mars_venue_staked: ofAsset,
  mars_venue_unstaked: ofAsset,
};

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
  const moves = events.flatMap((event) => movesOf(network, event));
  /** The amounts that the sentences have named so far. */
  const named: AssetAmount[] = [];
  const amount = (asset: Asset, units?: string) => {
    if (units === undefined) return asset.symbol;
    named.push({ asset, amount: BigInt(units) });
    return formatAmount({ asset, amount: BigInt(units) });
  };
  const moved = (list: string, isMeant: (move: Move) => boolean): string => {
    const found: Asset[] = [];
    const sums = list.split(",").flatMap((units) => {
      if (!Number(units)) return [];
      const fits = (move: Move) => `${move.amount}` === units && !found.includes(move.asset) && isMeant(move);
      const asset = moves.find(fits)?.asset;
      if (asset === undefined) return t("{count} base units", { count: formatExact(BigInt(units), 0) });
      found.push(asset);
      return amount(asset, units);
    });
    return listOf(sums) || t("nothing");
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
    lp: (units = "0") => formatExact(BigInt(units), LP_DECIMALS),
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
  // Any contract can emit an event with one of the protocol's names.
  const own = protocolEvents(events).filter(({ attributes }) =>
    network.contractAt(attributes._contract_address ?? ""),
  );
  /** The contracts with a sentence that names no amount. */
  const vague = new Set<string | undefined>();
  const told = own
    .filter(isWorthTelling)
    .flatMap(withoutRepeats)
    .map(({ name, attributes: s }) => {
      const before = named.length;
      const sentence = SENTENCES[name]?.(s, formatters) ?? meaningOf(name, AMOUNTS[name]?.(s, formatters));
      if (named.length === before) vague.add(s._contract_address);
      return sentence;
    });
  if (told.length === 0) return describeTransfers(network, events, formatters);
  const untold = moves.filter(
    ({ asset, amount, from = "", to = "" }) =>
      amount > 0n &&
      (vague.has(from) || vague.has(to)) &&
      !named.some((each) => each.asset.key === asset.key && each.amount === amount),
  );
  return [...told, ...untold.map((move) => describeMove(network, move, you))];
}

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
  const isTold = (...names: string[]) =>
    all.some(
      ({ name, attributes: { amount, staker, account = staker } }) =>
        names.includes(name) && amount === s.amount && account === (s.account ?? s.staker),
    );
  if (
    name === "mars_stake" &&
    isTold("mars_claim") &&
    all.some(({ attributes }) => attributes.restaked === "true")
  )
    return [];
  if (name === "mars_grant" && isTold("mars_harvest")) return [];
  if (name === "mars_grant" && isTold("mars_airdrop", "mars_raise_claim"))
    return [{ name, attributes: { ...s, repeats: "true" } }];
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

function meaningOf(name: string, amount: string | undefined): string {
  const meaning = translate(MEANINGS.get(name) ?? name);
  return amount === undefined ? meaning : `${meaning} (${amount})`;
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
