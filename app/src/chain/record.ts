// A transaction as one record. Receipts, the history, its filters and the transaction's page only render it.

import {
  type Asset,
  type AssetAmount,
  attributesOf,
  type Event,
  findEvents,
  type Network,
  protocolEvents,
  type Transaction,
  usedItsSequence,
} from "mars-sdk";
import { buyerOf } from "../actions/pay-invoice";
import { describe, describeAttempt, type ItemNames } from "./describe";
import { isSignedBy, movesFor, netOf } from "./moves";
import { ownPart } from "./own-part";
import { type Parties, partiesOf } from "./parties";
import { readSigned } from "./signed";

export type Payment = { buyer: string; payout: string; merchant: number; id: string; usdm: string };

export type TransactionRecord = Parties & {
  hash: string;
  height: number;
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
  refund: { merchant: number; id: string } | undefined;
  proposal: number | undefined;
};

type Known = { names?: ItemNames; isOrdered?: (payment: Payment) => boolean };

/** Reads a transaction from the point of view of the account `you`. */
export function readTransaction(
  network: Network,
  { hash, height, tx, tx_result: result }: Transaction,
  you: string | undefined,
  { names, isOrdered }: Known = {},
): TransactionRecord {
  const events = result.events ?? [];
  const parties = partiesOf(network, events);
  const { messages, memo } = readSigned(network, tx);
  const ours = protocolEvents(events).filter(({ attributes }) => contractOf(network, attributes));
  const { payment, refund } = invoiceIn(network, events);
  const isSigner = you !== undefined && (parties.sender === you || isSignedBy(events, you));
  const isOwn = isSigner || (payment !== undefined && payment.buyer === you && isOrdered?.(payment) === true);
  const moves = you ? movesFor(network, events, you, isSigner ? lpTokens(network, events) : []) : [];
  const changes = you ? netOf(moves, you) : [];

  const part = you && !isOwn ? ownPart(network, events, you) : undefined;
  const yours = part ? [...part.stories, ...part.transfers] : [];
  const tell = (some: Event[], reader?: string) => describe(network, some, reader, names, messages);
  // One transaction can concern many accounts, so the reader's part comes first.
  const isYours = ({ attributes }: Event) => Number(attributes.some(({ value }) => value === you));
  const tellAll = () =>
    isOwn
      ? tell(
          events.toSorted((a, b) => isYours(b) - isYours(a)),
          you,
        )
      : tell(events);
  const rest = part && yours.length > 0 ? events.filter((event) => !part.told.has(event)) : [];
  const isAbout = ({ attributes }: (typeof ours)[number]) =>
    !network.knownAsset({ cw20: attributes._contract_address ?? "" }) &&
    Object.values(attributes).includes(you ?? "");

  const [other, ...more] = new Set(moves.map(({ from, to }) => (to === you ? from : to)));
  const hasStory = part ? part.stories.length > 0 : network.contractAt(other ?? "") || ours.some(isAbout);
  const tokens = [...moves, ...messages.flatMap(({ pays }) => (isSigner ? pays : []))].map(
    ({ asset }) => asset.id,
  );
  const involved = [
    ...events.map((event) => attributesOf(event)._contract_address),
    ...messages.map(({ to }) => to),
    ...tokens.map((id) => ("cw20" in id ? id.cw20 : undefined)),
  ];
  const proposal = ours.find(({ attributes }) => contractOf(network, attributes) === "governance")?.attributes
    .proposal;
  return {
    ...parties,
    hash,
    height: Number(height),
    outcome: !result.code ? "done" : usedItsSequence(result) ? "failed" : "unconfirmed",
    isOwn,
    concernsYou: isOwn || yours.length > 0,
    actions: result.code ? describeAttempt(messages) : yours.length > 0 ? yours : tellAll(),
    others: tell(
      part?.stories.length && !hasOwnEvents(network, rest) ? [] : rest.filter((each) => !isTopUp(each)),
    ),
    changes,
    counterparty: hasStory || more.length > 0 || changes.length !== 1 ? undefined : other,
    memo,
    contracts: [...new Set(involved.flatMap((address) => network.contractAt(address ?? "") ?? []))],
    called: network.contractAt(messages.at(-1)?.to ?? ""),
    payment,
    refund,
    proposal: proposal === undefined ? undefined : Number(proposal),
  };
}

/** Any contract can emit an event with one of the protocol's names. */
const contractOf = (network: Network, { _contract_address = "" }: Record<string, string>) =>
  network.contractAt(_contract_address);

/** An account converts its own balance to make a payment, which is no payment of its own. */
function isTopUp(event: Event): boolean {
  const { owner, recipient = owner } = attributesOf(event);
  return /^wasm-mars_(to|from)_coins$/.test(event.type) && owner === recipient;
}

const hasOwnEvents = (network: Network, events: Event[]): boolean =>
  protocolEvents(events.filter((each) => !isTopUp(each))).some(({ attributes }) =>
    contractOf(network, attributes),
  );

function invoiceIn(network: Network, events: Event[]): Pick<TransactionRecord, "payment" | "refund"> {
  const contract = network.has("payments") ? network.address("payments") : "";
  const only = <T>(all: T[]) => (all.length === 1 ? all[0] : undefined);
  const paid = only(findEvents(events, contract, "mars_payment"));
  const back = only(findEvents(events, contract, "mars_refund"));
  return {
    payment: paid && {
      ...paid,
      buyer: buyerOf(network, paid),
      merchant: Number(paid.merchant),
      id: paid.invoice,
    },
    refund: back && { merchant: Number(back.merchant), id: back.invoice },
  };
}

/** The network lists no LP tokens. They are the ones that moved the amounts which a pool or a farm reports. */
function lpTokens(network: Network, events: Event[]): Asset[] {
  const reported = protocolEvents(events).flatMap(
    ({ attributes: s }) => (contractOf(network, s) && s.lp) || [],
  );
  return events
    .map(attributesOf)
    .flatMap(({ _contract_address: cw20, action, amount = "" }) =>
      cw20 &&
      action &&
      reported.includes(amount) &&
      !network.contractAt(cw20) &&
      !network.knownAsset({ cw20 })
        ? { ...network.assetOf({ cw20 }), symbol: "LP", decimals: 6 }
        : [],
    );
}
