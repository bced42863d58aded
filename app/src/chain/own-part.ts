// An account's part in a transaction. Anybody can name it as the owner of an order, a grant or a shop's income,
// so of others' transactions only two things count: what moved for it, and what happened to its loans and claims.

import { attributesOf, type Event, type Network } from "mars-sdk";
import { formatAmount } from "../actions/preview";
import { t } from "../i18n";
import { describe, nameOf } from "./describe";
import { movesFor } from "./moves";
import { capitalize } from "./words";

/** The attribute that names the holder, by type of event. */
const HOLDERS: Record<string, string> = {
  "wasm-mars_liquidated": "borrower",
  "wasm-mars_repaid": "borrower",
  "wasm-mars_claim_settled": "owner",
  "wasm-mars_notes_paid": "account",
  "wasm-mars_bridge_refunded": "sender",
};

/** What happened to the account's positions, in sentences. */
export function positionNews(network: Network, events: Event[], you: string): string[] {
  const held = events.filter((event) => attributesOf(event)[HOLDERS[event.type] ?? ""] === you);
  return describe(network, held, you);
}

/** What another's transaction did to the account, in sentences. */
export function ownPart(network: Network, events: Event[], you: string): string[] {
  const news = positionNews(network, events, you);
  if (news.length > 0) return news;
  return movesFor(network, events, you).map((move) => {
    // A mint comes from the token, and a burn goes to it.
    const token = "cw20" in move.asset.id ? move.asset.id.cw20 : "";
    const { from = token, to = token } = move;
    return t("{who} sent {amount} to {whom}", {
      who: from === you ? t("You") : capitalize(nameOf(network, from)),
      amount: formatAmount(move),
      whom: to === you ? t("you") : nameOf(network, to),
    });
  });
}
