// An account's part in another's transaction. Anybody can name it as the owner of an order, a grant or a shop's
// income, so these sentences quote nobody's text, and say that it got something only if it did.

import { attributesOf, type Event, type Network } from "mars-sdk";
import { buyerOf } from "../actions/pay-invoice";
import { formatAmount } from "../actions/preview";
import { t } from "../i18n";
import { describe, describeMove, nameOf } from "./describe";
import { type Move, movesFor } from "./moves";
import { capitalize } from "./words";

/** The attribute that names the holder of a position, by type of event. */
const HOLDERS: Record<string, string> = {
  "wasm-mars_liquidated": "borrower",
  "wasm-mars_repaid": "borrower",
  "wasm-mars_claim_settled": "owner",
  "wasm-mars_notes_paid": "account",
  "wasm-mars_bridge_refunded": "sender",
};

/** The attribute with the amount that a contract is about to pay out, by type of event. */
const PAYOUTS: Record<string, string> = {
  "wasm-mars_mint": "usdm",
  "wasm-mars_redeem": "xms",
  "wasm-mars_payment": "net",
  "wasm-mars_refund": "usdm",
  "wasm-mars_vested": "amount",
  "wasm-mars_bridge_home": "amount",
  "wasm-mars_route_returned": "amount",
  "wasm-mars_outbox_withdrawn": "amount",
};

const inUsdm = (network: Network, units = "0"): string =>
  formatAmount({ asset: network.asset("USDM"), amount: BigInt(units) });

/** What an order in the account's name did, in words that are true whoever placed it. */
function ofOrder(network: Network, event: Event, you: string): string[] {
  const said = attributesOf(event);
  if (!network.contractAt(said._contract_address ?? "")) return [];
  const isByGateway = network.contractAt(said.payer ?? "") === "gateway";
  if (event.type === "wasm-mars_payment" && isByGateway && said.refund_to === you) {
    const paid = { amount: inUsdm(network, said.usdm), merchant: said.merchant };
    return [t("An order through the gateway paid {amount} to shop {merchant}", paid)];
  }
  if (event.type !== "wasm-mars_gateway_order" || said.owner !== you || said.amount === "0") return [];
  const asset = network.knownAsset(network.assetOfCoin(said.denom ?? "").id);
  const amount = asset ? formatAmount({ asset, amount: BigInt(said.amount ?? 0) }) : t("unlisted coins");
  return [
    said.recipient === you
      ? t("{who} got {amount} through the gateway", { who: t("You"), amount })
      : t("An order through the gateway sent {amount} to another chain", { amount }),
  ];
}

/** The last of the `earlier` events that may say why a contract made a payment. */
const causeOf = (network: Network, { from }: Move, earlier: Event[]): Event | undefined =>
  earlier.findLast(
    (event) =>
      event.type in PAYOUTS &&
      attributesOf(event)._contract_address === (from ?? network.address("treasury")),
  );

/** Why a contract paid the account, if the `cause` says so. */
function ofPayout(network: Network, move: Move, cause: Event, you: string): string | undefined {
  if (move.to !== you) return undefined;
  const said = attributesOf(cause);
  if (said[PAYOUTS[cause.type] ?? ""] !== String(move.amount)) return undefined;
  // The network's file lists no outboxes, so this sentence takes nothing from the event.
  if (cause.type === "wasm-mars_outbox_withdrawn") {
    const refund = { who: t("You"), amount: formatAmount(move) };
    return t("{who} got back {amount} that had not reached another chain", refund);
  }
  if (cause.type !== "wasm-mars_payment" || !network.contractAt(said._contract_address ?? ""))
    return describe(network, [cause], you)[0];
  const { payer = "", refund_to = "", usdm, merchant } = said;
  const who = capitalize(nameOf(network, buyerOf(network, { payer, refund_to })));
  return t("{who} paid {amount} to shop {merchant}", { who, amount: inUsdm(network, usdm), merchant });
}

/** Sentences about the account's orders, positions and payouts, and about transfers that have no known reason. */
type Part = { stories: string[]; transfers: string[]; told: Set<Event> };

export function ownPart(network: Network, events: Event[], you: string): Part {
  const orders = events.flatMap((event) => ofOrder(network, event, you));
  const held = events.filter((event) => attributesOf(event)[HOLDERS[event.type] ?? ""] === you);
  const positions = describe(network, held, you);
  const told = new Set([...held, ...events.filter((event) => ofOrder(network, event, you).length > 0)]);
  const part: Part = { stories: [...orders, ...positions], transfers: [], told };
  // The contracts whose payments those stories already tell.
  const tellers = [
    ...held.flatMap((event) => network.contractAt(attributesOf(event)._contract_address ?? "") ?? []),
    ...(orders.length > 0 ? ["gateway"] : []),
  ];
  for (const [at, event] of events.entries()) {
    for (const move of movesFor(network, [event], you)) {
      const cause = causeOf(network, move, events.slice(0, at));
      const payout = cause && ofPayout(network, move, cause, you);
      told.add(event).add(payout ? cause : event);
      if (payout) part.stories.push(payout);
      else if (!tellers.includes(network.contractAt(move.from ?? "") ?? ""))
        part.transfers.push(describeMove(network, move, you));
    }
  }
  return part;
}
