// The running testnet of docs/operate/mars-chain.md. Its network file has only the address of nginx.

import { readFile } from "node:fs/promises";
import { DirectSecp256k1HdWallet } from "@cosmjs/proto-signing";
import type { NetworkFile } from "mars-sdk";
import { call } from "../processes";

const path = process.env.MARSD_NETWORK;
if (path === undefined) throw new Error("MARSD_NETWORK is not set; run make test-runbooks");

export const file: NetworkFile = JSON.parse(await readFile(path, "utf8"));
export const proxy = file.apis.rpc[0]?.address ?? "";
export const marsd = async (line: string) => (await call("marsd", line.split(" "))).trim();

export type Account = { wallet: DirectSecp256k1HdWallet; address: string };

/** An account that holds these coins, and has never signed. */
export async function newAccount(coins: string): Promise<Account> {
  const wallet = await DirectSecp256k1HdWallet.generate(12, { prefix: file.bech32_prefix });
  const address = (await wallet.getAccounts())[0]?.address ?? "";
  await marsd(`tx bank send ${address} ${coins} --from deployer --yes`);
  return { wallet, address };
}
