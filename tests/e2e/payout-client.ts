// Makes one payout through a server that is both its node and its store. As a program, it takes the order as JSON.

import { fileURLToPath } from "node:url";

import { DirectSecp256k1Wallet } from "@cosmjs/proto-signing";
import { Mars, type NetworkFile } from "mars-sdk";
import { type Payment, Payouts } from "mars-sdk/exchange";
import { type Included, Sender } from "mars-sdk/signing";

export interface Order {
  file: NetworkFile;
  server: string;
  /** The payer's private key, in hexadecimal. */
  secret: string;
  key: string;
  payment: Payment;
}

export const program = fileURLToPath(import.meta.url);

export async function payOut(
  { file, server, secret, key, payment }: Order,
  signal?: AbortSignal,
): Promise<Included> {
  const mars = new Mars({ ...file, apis: { ...file.apis, rpc: [{ address: server }] } });
  const wallet = await DirectSecp256k1Wallet.fromKey(Buffer.from(secret, "hex"), file.bech32_prefix);
  const payouts = new Payouts(mars, await Sender.of(mars, wallet), {
    get: async (name) => (await (await fetch(`${server}/${name}`)).text()) || undefined,
    add: async (name, body) => (await fetch(`${server}/${name}`, { method: "PUT", body })).text(),
  });
  return payouts.pay(key, payment, signal && { signal });
}

if (process.argv[1] === program) await payOut(JSON.parse(process.argv[2] ?? ""));
