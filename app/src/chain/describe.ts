// What a transaction did, as sentences made from the events of the contracts.

import { type Asset, attributesOf, type Event, type Network, protocolEvents } from "mars-sdk";
import { listOf, t } from "../i18n";
import { formatSignificant, percent } from "../money/amount";
import { formatDate } from "../money/time";
import meanings from "./schema/events.json";
import { capitalize } from "./words";

type Attributes = Record<string, string>;
type Formatters = {
  /** "You", the name of a contract, or the end of an address. */
  who: (address?: string) => string;
  /** The same within a sentence. */
  whom: (address?: string) => string;
  /** Whether it is the reader, for the form of a verb. */
  person: (address?: string) => "you" | "other";
  sum: (asset: string | undefined, amount?: string) => string;
  usdm: (amount?: string) => string;
  xms: (amount?: string) => string;
};

const day = (date = "0") => formatDate(Number(date), Number(date));

const SENTENCES: Record<string, (attributes: Attributes, format: Formatters) => string> = {
  mars_mint: (s, { who, usdm, sum }) =>
    `${who(s.sender)} minted ${usdm(s.usdm)} for ${sum(s.asset, s.amount)}`,
  mars_redeem: (s, { who, usdm, xms }) => `${who(s.sender)} redeemed ${usdm(s.usdm)} for ${xms(s.xms)}`,
  mars_claim_queued: (s, { usdm }) => `${usdm(s.usdm)} joined the queue as claim ${s.id}`,
  mars_claim_settled: (s, { who, usdm, xms }) =>
    `${who(s.owner)} got ${xms(s.paid)} for ${usdm(s.burned)} from the queue`,
  mars_claim_cancelled: (s, { who, usdm }) => `${who(s.owner)} took back ${usdm(s.returned)} from the queue`,
  mars_basket_claimed: (s, { who, usdm, sum }) => {
    const paid = (s.paid ?? "").split(",").flatMap((part) => {
      const [, amount, asset] = /^(\d+)(.+)$/.exec(part.trim()) ?? [];
      return amount === undefined ? [] : [sum(asset?.trim(), amount)];
    });
    const assets = paid.length === 0 ? "assets of the treasury" : listOf(paid);
    return `${who(s.owner)} exchanged ${usdm(s.usdm)} for ${assets}`;
  },
  mars_swap: (s, { who, sum }) =>
    `${who(s.sender)} swapped ${sum(s.offer, s.offered)} for ${sum(s.ask, s.received)}`,
  mars_liquidity_added: (s, { who }) => `${who(s.sender)} added liquidity to pool ${s.pool}`,
  mars_liquidity_removed: (s, { who }) => `${who(s.sender)} removed liquidity from pool ${s.pool}`,
  mars_pool: (s, { who }) => `${who(s.creator)} created pool ${s.pool}`,
  mars_fees: (s, { sum }) => `Fees of ${sum(s.asset, s.amount)} went to the collector`,
  mars_fees_converted: (s, { sum, xms }) =>
    `Fees of ${sum(s.asset, s.amount)} were converted to ${xms(s.xms)}`,
  mars_fees_distributed: (s, { xms }) => `${xms(s.to_stakers)} of fees are being paid to stakers`,
  mars_stake: (s, { who, xms }) => `${who(s.staker)} staked ${xms(s.amount)}`,
  mars_unstake: (s, { who, xms }) => `${who(s.staker)} unstaked ${xms(s.amount)}`,
  mars_withdraw: (s, { who, xms }) => `${who(s.staker)} withdrew ${xms(s.amount)}`,
  mars_claim: (s, { who, xms }) =>
    s.restaked === "true"
      ? `${who(s.staker)} staked ${xms(s.amount)} of rewards`
      : `${who(s.staker)} claimed ${xms(s.amount)} of rewards`,
  mars_delegate: (s, { who, whom, xms }) =>
    `${who(s.staker)} delegated the votes of ${xms(s.amount)} to ${whom(s.to)}`,
  mars_stream: (s, { xms }) => `${xms(s.amount)} are being paid to stakers`,
  mars_proposal: (s, { who }) => `${who(s.proposer)} created proposal ${s.proposal}`,
  mars_vote: (s, { who, xms }) =>
    t(
      "{who} {choice, select, for {voted for} against {voted against} other {abstained on}} proposal {proposal} with {amount}",
      { who: who(s.voter), choice: s.choice, proposal: s.proposal, amount: xms(s.power) },
    ),
  mars_queue: (s) => `Proposal ${s.proposal} was queued`,
  mars_execute: (s, { who }) => `${who(s.sender)} executed proposal ${s.proposal}`,
  mars_veto: (s) => `The guardian vetoed proposal ${s.proposal}`,
  mars_cancel: (s) => `Proposal ${s.proposal} was cancelled`,
  mars_reserve_funded: (s, { who, xms }) => `${who(s.sender)} added ${xms(s.amount)} to the reserve`,
  mars_surplus_funded: (s, { who, sum }) =>
    `${who(s.sender)} gave ${sum(s.asset, s.amount)} to the treasury as surplus`,
  mars_pause: (s, { who }) => `${who(s.sender)} paused ${s.switch}`,
  mars_unpause: (s, { who }) => `${who(s.sender)} unpaused ${s.switch}`,
  mars_feed: (s, { who, sum }) => `${who(s.feeder)} reported ${sum(s.asset)} at $${s.price}`,
  mars_raise_deposit: (s, { who }) => `${who(s.account)} made a deposit`,
  mars_raise_claim: (s, { who, usdm, xms }) => {
    const amounts: Attributes = { usdm: usdm(s.amount), bonus: xms(s.amount), xms: xms(s.amount) };
    const amount = amounts[s.part ?? ""];
    return amount === undefined
      ? `${who(s.account)} claimed a refund`
      : `${who(s.account)} claimed ${amount}`;
  },
  mars_grant: (s, { who, xms }) => `${who(s.account)} received ${xms(s.amount)} in vesting`,
  mars_vested: (s, { who, xms }) => `${who(s.account)} received ${xms(s.amount)} from vesting`,
  mars_airdrop: (s, { who, xms }) =>
    `${who(s.account)} claimed ${xms(s.amount)} from the airdrop ${s.campaign}`,
  mars_lp_staked: (s, { who }) => `${who(s.staker)} staked LP tokens of pool ${s.pool}`,
  mars_lp_unstaked: (s, { who }) => `${who(s.staker)} unstaked LP tokens of pool ${s.pool}`,
  mars_harvest: (s, { who, xms }) => `${who(s.staker)} collected rewards of ${xms(s.amount)}`,
  mars_notes_bought: (s, { who, person, usdm }) =>
    t("{who} lent {amount}, and {person, select, you {get} other {gets}} {notes} on {date}", {
      who: who(s.account),
      person: person(s.account),
      amount: usdm(s.usdm),
      notes: usdm(s.notes),
      date: day(s.date),
    }),
  mars_notes_sold: (s, { who, usdm }) => `${who(s.account)} sold notes of ${day(s.date)} for ${usdm(s.usdm)}`,
  mars_notes_moved: (s, { who, whom, usdm }) =>
    `${who(s.from)} transferred ${usdm(s.notes)} of ${day(s.date)} to ${whom(s.to)}`,
  mars_notes_paid: (s, { who, usdm }) => `${who(s.account)} got ${usdm(s.usdm)} back from lending`,
  mars_term_provided: (s, { who, usdm }) =>
    `${who(s.account)} provided ${usdm(s.usdm)} for loans until ${day(s.date)}`,
  mars_term_withdrawn: (s, { who, usdm }) =>
    `${who(s.account)} withdrew ${usdm(s.usdm)} from a pool for loans`,
  mars_collateral_moved: (s, { who, sum }) =>
    s.direction === "in"
      ? `${who(s.borrower)} locked ${sum(s.asset, s.amount)} as collateral`
      : `${who(s.borrower)} withdrew ${sum(s.asset, s.amount)} of collateral`,
  mars_borrowed: (s, { who, person, usdm }) =>
    t("{who} borrowed {amount}, and {person, select, you {owe} other {owes}} {debt} on {date}", {
      who: who(s.borrower),
      person: person(s.borrower),
      amount: usdm(s.usdm),
      debt: usdm(s.debt),
      date: day(s.date),
    }),
  mars_repaid: (s, { who, usdm }) => `${who(s.sender)} repaid ${usdm(s.usdm)}`,
  mars_liquidated: (s, { who, usdm, sum }) =>
    `${who(s.sender)} paid ${usdm(s.usdm)} of a loan for ${sum(s.asset, s.taken)}`,
  mars_merchant: (s) =>
    t('Shop {merchant}, "{name}", was set up', { merchant: s.merchant, name: `\u2068${s.name}\u2069` }),
  mars_payment: (s, { who, usdm }) =>
    `${who(s.payer)} paid ${usdm(s.usdm)} for invoice ${s.invoice} of shop no. ${s.merchant}`,
  mars_refund: (s, { usdm }) => `Shop ${s.merchant} refunded ${usdm(s.usdm)}`,
  mars_minted: (s, { who }) => `${who(s.owner)} got membership token ${s.token_id}`,
  mars_forged: (s, { who }) => `${who(s.owner)} raised token ${s.token_id} to level ${s.level}`,
  mars_worn: (s, { who, person }) =>
    t("{who} now {person, select, you {earn} other {earns}} {percent} more", {
      who: who(s.account),
      person: person(s.account),
      percent: percent(Number(s.boost)),
    }),
  mars_bridge_out: (s, { who, sum }) =>
    `${who(s.sender)} sent ${sum(`cw20:${s.token}`, s.amount)} to …${s.receiver?.slice(-5)} on another chain`,
  mars_bridge_home: (s, { who, sum }) =>
    `${who(s.receiver)} got ${sum(`cw20:${s.token}`, s.amount)} from another chain`,
  mars_bridge_arrived: (s, { sum }) => `${sum(`cw20:${s.token}`, s.amount)} arrived on another chain`,
  mars_bridge_refunded: (s, { who, sum }) =>
    `${who(s.sender)} got ${sum(`cw20:${s.token}`, s.amount)} back, which did not arrive on another chain`,
  mars_bridge_owed: (s, { who, whom, sum }) =>
    s.amount === "0"
      ? `${who(s.owner)} got what the bridge owed`
      : `The bridge owes ${sum(`cw20:${s.token}`, s.amount)} to ${whom(s.owner)}`,
  mars_recovery_started: () => "The treasury went into recovery",
  mars_recovery_ended: () => "The treasury left recovery",
};
/** Details of other events of the same transaction. */
const DETAILS = new Set([
  ...["mars_hop", "mars_epoch", "mars_message"],
  ...["mars_boost", "mars_lp_boost", "mars_term_reserve", "mars_token_reward"],
]);

const MEANINGS: Record<string, string> = meanings;

/** The sentences of a transaction, without full stops. `you` is the account of the reader. */
export function describe(network: Network, events: Event[], you?: string): string[] {
  const amount = (asset: Asset, units?: string) =>
    units === undefined
      ? asset.symbol
      : `${formatSignificant(BigInt(units), asset.decimals)} ${asset.symbol}`;
  const formatters: Formatters = {
    who: (address = "") => (address === you ? "You" : capitalize(nameOf(network, address))),
    whom: (address = "") => (address === you ? t("you") : nameOf(network, address)),
    person: (address) => (address === you ? "you" : "other"),
    sum: (asset = "", units) => amount(network.assetOf(asset), units),
    usdm: (units) => amount(network.asset("USDM"), units),
    xms: (units) => amount(network.asset("XMS"), units),
  };
  // Any contract can emit an event with one of the protocol's names.
  const own = events.filter(
    (event) => network.contractAt(attributesOf(event)._contract_address ?? "") !== undefined,
  );
  const told = protocolEvents(own)
    .filter(({ name }) => !DETAILS.has(name))
    .map(({ name, attributes }) => {
      const sentence = SENTENCES[name];
      if (sentence !== undefined) return sentence(attributes, formatters);
      return (MEANINGS[name] ?? name).replace(/\.$/, "");
    });
  return told.length > 0 ? told : transfers(events, formatters);
}

/** Plain transfers of tokens and coins. Everything else moves tokens too, but says what for. */
function transfers(events: Event[], { who, whom, sum }: Formatters): string[] {
  const say = (from: string | undefined, amount: string, to: string | undefined) =>
    `${who(from)} sent ${amount} to ${whom(to)}`;
  const away = events.find((event) => event.type === "ibc_transfer");
  if (away !== undefined) {
    const { sender, receiver } = attributesOf(away);
    return [`${who(sender)} sent coins to …${receiver?.slice(-5)} on another chain`];
  }
  return events.flatMap((event) => {
    const s = attributesOf(event);
    if (event.type === "wasm" && s.action === "transfer") {
      return say(s.from, sum(`cw20:${s._contract_address}`, s.amount), s.to);
    }
    // The payment of the fee belongs to no message.
    if (event.type !== "transfer" || s.msg_index === undefined) return [];
    const coins = (s.amount ?? "").split(",").map((coin) => {
      const [, amount, denom] = /^(\d+)(.+)$/.exec(coin) ?? [];
      return sum(`native:${denom}`, amount);
    });
    return say(s.sender, listOf(coins), s.recipient);
  });
}

/** "the treasury contract", or the end of an unknown address. */
export function nameOf(network: Network, address: string): string {
  const contract = network.contractAt(address);
  return contract === undefined ? `…${address.slice(-5)}` : `the ${contract} contract`;
}
