// Whom an account has paid. This reads the messages that it signed, because others can cause events in its name.

import type { Network, Transaction } from "mars-sdk";
import { readSigned } from "./signed";

export type Payee = { address: string; memo: string };

export function payeesOf(network: Network, { tx, tx_result }: Transaction, payer: string): Payee[] {
  if (tx_result.code) return [];
  const { messages, memo } = readSigned(network, tx);
  return messages
    .filter(
      ({ name, sender, pays }) =>
        name === "transfer" && sender === payer && pays.some(({ amount }) => amount > 0n),
    )
    .map(({ to }) => ({ address: to.toLowerCase(), memo }))
    .filter(({ address }) => address !== payer);
}
