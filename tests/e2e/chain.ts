// The chain under test and its test accounts. This module works with any engine: everything comes from the
// network file and from the published test accounts.

import { readFileSync } from "node:fs";
import { parseArgs } from "node:util";

import { Secp256k1HdWallet } from "@cosmjs/amino";
import { CosmWasmClient, SigningCosmWasmClient } from "@cosmjs/cosmwasm";
import { stringToPath } from "@cosmjs/crypto";
import { fromHex } from "@cosmjs/encoding";
import { DirectSecp256k1HdWallet, type OfflineSigner } from "@cosmjs/proto-signing";
import { assertIsDeliverTxSuccess, type Coin, GasPrice } from "@cosmjs/stargate";
import { Comet38Client } from "@cosmjs/tendermint-rpc";
import { MsgMultiSend } from "cosmjs-types/cosmos/bank/v1beta1/tx";
import { Mars, tokenBalance } from "mars-sdk";

import { WAIT_LIMIT } from "./limit.ts";

export const repository = new URL("../../../", import.meta.url);

interface Contract {
  address: string;
  code_id: number;
  checksum: string;
}

type ContractName =
  | "usdm"
  | "xms"
  | "oracle"
  | "treasury"
  | "swap"
  | "staking"
  | "collector"
  | "governance"
  | "vesting"
  | "genesis"
  | "sale"
  | "incentives"
  | "airdrop"
  | "membership"
  | "payments"
  | "bridge"
  | "fixed-income";

interface Network {
  chain_id: string;
  bech32_prefix: string;
  fees: { fee_tokens: { denom: string; average_gas_price?: number; fixed_min_gas_price?: number }[] };
  apis: { rpc: { address: string }[] };
  assets: {
    base: string;
    symbol: string;
    display: string;
    denom_units: { denom: string; exponent: number }[];
  }[];
  mars: { contracts: Record<ContractName, Contract> };
}

/** The network file: `--network FILE`, or the environment variable `MARS_NETWORK`. */
export const networkFile = (() => {
  const { values } = parseArgs({ options: { network: { type: "string" } } });
  const file = values.network ?? process.env["MARS_NETWORK"];
  if (file === undefined) throw new Error("no network file: pass --network FILE or set MARS_NETWORK");
  return file;
})();

export const network: Network = JSON.parse(readFileSync(networkFile, "utf8"));
/** Queries and messages of the TypeScript package. */
export const mars = new Mars(JSON.parse(readFileSync(networkFile, "utf8")));
export const contracts = network.mars.contracts;

const first = <T>(items: readonly T[], what: string): T => {
  const [item] = items;
  if (item === undefined) throw new Error(`${networkFile} has no ${what}`);
  return item;
};

export const rpc = first(network.apis.rpc, "RPC server").address;
const feeToken = first(network.fees.fee_tokens, "fee token");
export const feeDenom = feeToken.denom;
export const gasPrice = GasPrice.fromString(
  `${feeToken.average_gas_price ?? feeToken.fixed_min_gas_price}${feeDenom}`,
);

/**
 * Multiplies simulated gas. CosmJS' "auto" allows 1.4, which is too little if the state changes before the block:
 * a mint that closes an epoch uses 1.6 times its simulation.
 */
export const gasFactor = 2;

export type Role =
  | "minter"
  | "trader"
  | "staker"
  | "voter"
  | "keeper"
  | "guardian"
  | "feeder1"
  | "feeder2"
  | "feeder3"
  | "deployer";

interface Account {
  index: number;
  address: string;
}

const accountsFile = "packages/marsd/assets/accounts";

/** The mnemonic and the accounts in that file, which has a line `INDEX ROLE ADDRESS` for each account. */
export const { mnemonic, accounts } = (() => {
  const accounts: Record<string, Account> = {};
  let mnemonic = "";
  for (const line of readFileSync(new URL(accountsFile, repository), "utf8").split("\n")) {
    const [head, ...rest] = line.trim().split(/\s+/);
    if (head === "mnemonic") mnemonic = rest.join(" ");
    const [role, address] = rest;
    if (/^\d+$/.test(head ?? "") && role !== undefined && address !== undefined) {
      accounts[role] = { index: Number(head), address };
    }
  }
  if (mnemonic === "") throw new Error(`${accountsFile} has no mnemonic`);
  return { mnemonic, accounts };
})();

const account = (role: Role): Account => {
  const found = accounts[role];
  if (found === undefined) throw new Error(`${accountsFile} has no ${role}`);
  return found;
};

export const address = (role: Role): string => account(role).address;

/** A client signs either protobuf bytes, or the JSON document that hardware wallets display. */
export type SignMode = "direct" | "amino";
export const signModes: readonly SignMode[] = ["direct", "amino"];

export async function signer(role: Role, mode: SignMode = "direct"): Promise<OfflineSigner> {
  const options = {
    prefix: network.bech32_prefix,
    hdPaths: [stringToPath(`m/44'/118'/0'/0/${account(role).index}`)],
  };
  return mode === "direct"
    ? DirectSecp256k1HdWallet.fromMnemonic(mnemonic, options)
    : Secp256k1HdWallet.fromMnemonic(mnemonic, options);
}

// CosmJS waits this long before it first checks for a transaction.
const broadcastPollIntervalMs = 50;

// CosmJS forgets its timer when the mempool rejects a transaction. That must not keep the process alive.
globalThis.setTimeout = new Proxy(setTimeout, {
  apply(start, _, args) {
    const timer: NodeJS.Timeout = Reflect.apply(start, undefined, args);
    return args[1] === WAIT_LIMIT ? timer.unref() : timer;
  },
});

export async function connect(role: Role, mode: SignMode = "direct"): Promise<SigningCosmWasmClient> {
  return connectWith(await signer(role, mode));
}

export async function connectWith(wallet: OfflineSigner, price = gasPrice): Promise<SigningCosmWasmClient> {
  return SigningCosmWasmClient.connectWithSigner(rpc, wallet, {
    gasPrice: price,
    broadcastPollIntervalMs,
    broadcastTimeoutMs: WAIT_LIMIT,
  });
}

/** Sends coins of the minter to each of these addresses, in one transaction. `each` is sorted by denom. */
export async function fund(addresses: string[], each: Coin[]): Promise<void> {
  const minter = address("minter");
  const total = each.map(({ denom, amount }) => ({
    denom,
    amount: String(BigInt(amount) * BigInt(addresses.length)),
  }));
  const outputs = addresses.map((address) => ({ address, coins: each }));
  const value = MsgMultiSend.fromPartial({ inputs: [{ address: minter, coins: total }], outputs });
  const client = await connect("minter");
  assertIsDeliverTxSuccess(
    await client.signAndBroadcast(minter, [{ typeUrl: MsgMultiSend.typeUrl, value }], gasFactor),
  );
  client.disconnect();
}

/** Reads the chain independently of `marsd`. */
export const reader = await CosmWasmClient.connect(rpc);
const comet = await Comet38Client.connect(rpc);

/** Code, codespace and log of an included transaction. CosmJS does not return the codespace. */
export async function outcome(hash: string): Promise<{ code: number; codespace: string; log: string }> {
  const { result } = await comet.tx({ hash: fromHex(hash) });
  return { code: result.code, codespace: result.codespace ?? "", log: result.log ?? "" };
}

/** Whether this is the embedded chain, and not wasmd. */
export async function isEmbedded(): Promise<boolean> {
  return (await comet.status()).nodeInfo.moniker === "mars-node";
}

/** Block time in seconds. */
export async function now(): Promise<number> {
  const { syncInfo } = await comet.status();
  return Math.floor(syncInfo.latestBlockTime.getTime() / 1000);
}

/** Calls `probe` until it returns a value. */
export async function eventually<T>(what: string, probe: () => Promise<T | undefined | false>): Promise<T> {
  const deadline = Date.now() + WAIT_LIMIT;
  for (;;) {
    const found = await probe();
    if (found !== undefined && found !== false) return found;
    if (Date.now() > deadline) throw new Error(`timed out after ${WAIT_LIMIT / 1000} s waiting for ${what}`);
    await new Promise((resolve) => setTimeout(resolve, 250));
  }
}

/** Waits until a node that is `lag` blocks behind has the current block. */
export async function catchUp(lag: number): Promise<void> {
  const target = (await reader.getHeight()) + lag;
  await eventually(`block ${target}`, async () => (await reader.getHeight()) > target);
}

/** Amount of a coin in base units. */
export async function coins(holder: string, denom: string): Promise<bigint> {
  return BigInt((await reader.getBalance(holder, denom)).amount);
}

/** Amount of a cw20 token in base units. */
export async function tokens(holder: string, token: string): Promise<bigint> {
  return mars.query(tokenBalance(holder, token));
}

export function disconnect(): void {
  reader.disconnect();
  comet.disconnect();
}
