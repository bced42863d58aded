// The references and local prices of a till's invoices. The chain has neither, so statements take them from here.

import type { InvoiceDetails, IssuedInvoice, Network } from "mars-sdk";
import { deviceStore } from "../../state/storage";

export type Sale = { usdm: string } & InvoiceDetails;

const keyOf = (network: Network, merchant: number) => `mars.sales.${merchant}.${network.file.chain_id}`;

/** By invoice id. Any till can sign any id, so an entry describes a payment only if their `usdm` are equal. */
export function storedSales(network: Network, merchant: number): Record<string, Sale> {
  try {
    return { ...JSON.parse(deviceStore.getItem(keyOf(network, merchant)) ?? "{}") };
  } catch {
    return {};
  }
}

export function storeSale(network: Network, { invoice, details: { reference, price } }: IssuedInvoice): void {
  if (!reference && !price) return;
  const { merchant, id, usdm } = invoice;
  const sales = { ...storedSales(network, merchant), [id]: { usdm, reference, price } };
  deviceStore.setItem(keyOf(network, merchant), JSON.stringify(sales));
}

/** False if the browser's storage is full or blocked. */
export const keepsSales = (network: Network, merchant: number) => deviceStore.keeps(keyOf(network, merchant));
