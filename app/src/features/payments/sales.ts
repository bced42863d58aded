// The references and local prices of a till's invoices. The chain has neither, so statements take them from here.

import type { IssuedInvoice, Network, StatementSale } from "mars-sdk";
import { deviceStore } from "../../state/storage";

const keyOf = (network: Network, merchant: number) => `mars.sales.${merchant}.${network.file.chain_id}`;

/** By invoice id. Any till can sign any id, so an entry describes a payment only if that `settles` it. */
export function storedSales(network: Network, merchant: number): Record<string, StatementSale> {
  try {
    return { ...JSON.parse(deviceStore.getItem(keyOf(network, merchant)) ?? "{}") };
  } catch {
    return {};
  }
}

export function storeSale(
  network: Network,
  { invoice, details: { reference, price } }: IssuedInvoice,
  publicKey: string,
): void {
  if (!reference && !price) return;
  const { merchant, id, usdm, expiry } = invoice;
  const sales = { ...storedSales(network, merchant), [id]: { usdm, expiry, publicKey, reference, price } };
  deviceStore.setItem(keyOf(network, merchant), JSON.stringify(sales));
}

/** False if the browser's storage is full or blocked. */
export const keepsSales = (network: Network, merchant: number) => deviceStore.keeps(keyOf(network, merchant));
