import { useQueries } from "@tanstack/preact-query";
import { attributesOf, type Event, type Transaction, unlessRefused } from "mars-sdk";
import type { ItemNames } from "../../chain/describe";
import { readTransaction, type TransactionRecord } from "../../chain/record";
import { useApp } from "../../state/hooks";
import { useFindPurchase } from "../payments/purchases";

/** Reads transactions from an account's point of view, with what this device knows of its orders. */
export function useReader(
  you: string | undefined,
): (of: Transaction, names?: ItemNames) => TransactionRecord {
  const { network } = useApp();
  const findPurchase = useFindPurchase();
  return (of, names = {}) =>
    readTransaction(network, of, you, {
      names,
      isOrdered: (paid) => Boolean(findPurchase(paid.buyer, paid)),
    });
}

export const useRecord = (of: Transaction, you: string | undefined): TransactionRecord =>
  useReader(you)(of, useItemNames(of.tx_result.events ?? []));

/** As far as they have loaded. A token that was burned since has no name, but its drop still does. */
function useItemNames(events: Event[]): ItemNames {
  const { live, network } = useApp();
  const items = events
    .map(attributesOf)
    .filter((s) => s.token_id !== undefined && network.contractAt(s._contract_address ?? "") === "membership")
    .filter((s) => s.number ?? s.level ?? s.action === "transfer_nft");
  const keys = [...new Set(items.map(({ drop, token_id }) => (drop ? `drop ${drop}` : `token ${token_id}`)))];
  const read = async ([kind, id = ""]: string[]) =>
    kind === "drop"
      ? (await live.query(network.query("membership", { drop: { drop: Number(id) } }))).details.name
      : (await unlessRefused(live.query(network.query("membership", { nft_info: { token_id: id } }))))
          ?.extension.name;
  const queries = keys.map((key) => live.loaded(["item name", key], () => read(key.split(" "))));
  return Object.fromEntries(
    useQueries({ queries }, live.cache).map(({ data }, at) => [keys[at], data?.value]),
  );
}
