// A transaction as one record. Receipts, the history, its filters and the transaction's page only render it.

import {
  type Asset,
  type AssetAmount,
  attributesOf,
  type Event,
  type Network,
  type Transaction,
  usedItsSequence,
} from "mars-sdk";
import { buyerOf } from "../actions/pay-invoice";
import { describe, describeAttempt, type ItemNames, ownEvents } from "./describe";
import { isSignedBy, isTopUp, movesFor, netOf } from "./moves";
import { ownPart } from "./own-part";
import { type Parties, partiesOf } from "./parties";
import { readSigned } from "./signed";

export type Payment = {
  buyer: string;
  payout?: string | undefined;
  merchant: number;
  id: string;
  usdm: string;
};

export type TransactionRecord = Parties & {
  /** `unconfirmed`: a block refused it without a fee, which says nothing about other blocks. */
  outcome: "done" | "failed" | "unconfirmed";
  /** The reader signed it, or this device ordered the payment from another chain. */
  isOwn: boolean;
  concernsYou: boolean;
  /** Sentences without full stops: what it did or attempted, or of another's transaction the reader's part. */
  actions: string[];
  /** What it did besides the reader's part. */
  others: string[];
  /** How the reader's balances changed, without the network fee. */
  changes: AssetAmount[];
  /** The other account, if all that happened to the reader is a plain transfer of one asset. */
  counterparty: string | undefined;
  memo: string;
  /** The names of the protocol's contracts that it involves. Those of USDM and XMS stand for their coins too. */
  contracts: string[];
  /** The one that its last message went to. */
  called: string | undefined;
  /** The invoice that it paid or refunded, if there is exactly one. */
  payment: Payment | undefined;
  refund: Payment | undefined;
  proposal: string | undefined;
};

type Known = { names?: ItemNames; isOrdered?: (payment: Payment) => boolean };

/** Reads a transaction from the point of view of the account `you`. */
export function readTransaction(
  network: Network,
  of: Transaction,
  you = "",
  known: Known = {},
): TransactionRecord {
  const [code, events] = [of.tx_result.code, of.tx_result.events ?? []];
  const parties = partiesOf(network, events);
  const { messages, memo } = readSigned(network, of.tx);
  const payment = invoiceIn(network, events, "mars_payment");
  const isSigner = parties.sender === you || isSignedBy(events, you);
  const isOwn = isSigner || (payment?.buyer === you && known.isOrdered?.(payment) === true);
  const moves = movesFor(network, events, you, isSigner ? lpTokens(network, events) : []);
  const changes = netOf(moves, you);
  const tell = (some: Event[], reader?: string) => describe(network, some, reader, known.names, messages);

  // One transaction can concern many accounts, so the reader's part comes first.
  const isYours = ({ attributes }: Event) => Number(attributes.some(({ value }) => value === you));
  const sorted = isOwn ? events.toSorted((a, b) => isYours(b) - isYours(a)) : events;
  const { stories, transfers, told } = ownPart(network, isOwn || !you ? [] : events, you);
  const part = [...stories, ...transfers];
  const rest = events.filter((event) => part.length > 0 && !told.has(event) && !isTopUp(event));

  const ours = ownEvents(network, events).map(({ attributes }) => attributes);
  const namesYou = ours.some(
    (s) => !network.knownAsset({ cw20: s._contract_address ?? "" }) && Object.values(s).includes(you),
  );
  const [other, ...more] = new Set(moves.map(({ from, to }) => (to === you ? from : to)));
  const hasStory = isOwn ? namesYou || network.contractAt(other ?? "") : stories.length > 0;
  const involved = [
    ...events.map((event) => attributesOf(event)._contract_address),
    ...messages.map(({ to }) => to),
    ...[...moves, ...messages.flatMap(({ pays }) => pays)].map(({ asset }) => asset.key.replace("cw20:", "")),
  ];
  return {
    ...parties,
    outcome: !code ? "done" : usedItsSequence(of.tx_result) ? "failed" : "unconfirmed",
    isOwn,
    concernsYou: isOwn || part.length > 0,
    actions: code
      ? describeAttempt(messages)
      : part.length > 0
        ? part
        : tell(sorted, isOwn ? you : undefined),
    // The transfers behind a story are not news.
    others: stories.length > 0 && ownEvents(network, rest).length === 0 ? [] : tell(rest),
    changes,
    counterparty: hasStory || more.length > 0 || changes.length !== 1 ? undefined : other,
    memo,
    contracts: [...new Set(involved.flatMap((address) => network.contractAt(address ?? "") ?? []))],
    called: network.contractAt(messages.at(-1)?.to ?? ""),
    payment,
    refund: invoiceIn(network, events, "mars_refund"),
    proposal: ours.find((s) => network.contractAt(s._contract_address ?? "") === "governance")?.proposal,
  };
}

function invoiceIn(network: Network, events: Event[], name: string): Payment | undefined {
  const [only, second] = ownEvents(network, events).filter((each) => each.name === name);
  if (!only || second) return undefined;
  const { payer = "", refund_to = "", payout, merchant, invoice: id = "", usdm = "0" } = only.attributes;
  return { buyer: buyerOf(network, { payer, refund_to }), payout, merchant: Number(merchant), id, usdm };
}

/** The network lists no LP tokens. They are the ones that moved the amounts which a pool or a farm reports. */
function lpTokens(network: Network, events: Event[]): Asset[] {
  const reported = ownEvents(network, events).flatMap(({ attributes }) => attributes.lp ?? []);
  const moved = events.map(attributesOf).filter(({ amount = "" }) => reported.includes(amount));
  const unlisted = moved.flatMap(({ _contract_address: at }) => (at && !network.contractAt(at) ? at : []));
  return unlisted.map((cw20) => ({ ...network.assetOf({ cw20 }), symbol: "LP", decimals: 6 }));
}
