// The invoices that were paid from this device, with their local prices. The chain has only their USDM.

import type { Invoice, LocalPrice } from "mars-sdk";
import { useEffect } from "preact/compat";
import { deviceStore } from "../../state/storage";
import { useStored } from "../../state/use-stored";

type Purchase = { key: string; price?: LocalPrice | undefined };

const KEPT = 500;

const keyOf = (buyer: string, { merchant, id, usdm }: Omit<Invoice, "expiry">): string =>
  `${buyer} ${merchant} ${BigInt(usdm)} ${id}`;

const usePurchases = () =>
  useStored<Purchase[]>(deviceStore, "purchases", (all) =>
    all.every(({ price }) => !price || typeof price.amount === "string"),
  );

/** Stores an invoice and its verified price as soon as there is a `buyer`. */
export function useStorePurchase(
  buyer: string | undefined,
  invoice: Invoice,
  price: LocalPrice | undefined,
): void {
  const [, store] = usePurchases();
  const key = buyer && keyOf(buyer, invoice);
  useEffect(() => {
    if (key) store((all = []) => [{ key, price }, ...all.filter((each) => each.key !== key)].slice(0, KEPT));
  }, [key, price, store]);
}

export function useFindPurchase(): (buyer: string, invoice: Omit<Invoice, "expiry">) => Purchase | undefined {
  const [all] = usePurchases();
  return (buyer, invoice) => all?.find(({ key }) => key === keyOf(buyer, invoice));
}
