// Many accounts that load the Mars chain with payments, mints and swaps. They pay their fees in XMS.

import assert from "node:assert/strict";
import { createHash } from "node:crypto";
import { setTimeout as sleep } from "node:timers/promises";

import { SigningCosmWasmClient } from "@cosmjs/cosmwasm";
import { toUtf8 } from "@cosmjs/encoding";
import { DirectSecp256k1Wallet, type EncodeObject, type OfflineSigner } from "@cosmjs/proto-signing";
import { assertIsDeliverTxSuccess, type Coin, coin, coins, type StdFee } from "@cosmjs/stargate";
import { MsgSend } from "cosmjs-types/cosmos/bank/v1beta1/tx";
import { TxRaw } from "cosmjs-types/cosmos/tx/v1beta1/tx";
import { MsgExecuteContract } from "cosmjs-types/cosmwasm/wasm/v1/tx";

import * as chain from "../chain.ts";
import * as protocol from "../protocol.ts";
import type { Blocks, Included } from "./blocks.ts";
import { type Checked, rpc } from "./rpc.ts";

const WRONG_SEQUENCE = 32;
const minter = chain.address("minter");
const terms = { min_out: "1", deadline: (await chain.now()) + 3_600 };

/** `times` is a multiple of the minimum gas price. */
const fee = (gas: number, times: number): StdFee => ({
  gas: String(gas),
  amount: coins(Math.ceil(gas * times * 0.08), "uxms"),
});

export const execute = (sender: string, contract: string, msg: object, funds: Coin[] = []): EncodeObject => ({
  typeUrl: MsgExecuteContract.typeUrl,
  value: MsgExecuteContract.fromPartial({ sender, contract, msg: toUtf8(JSON.stringify(msg)), funds }),
});

/** Only a payment has a receiver. Mints and swaps pay out to their sender. */
export type Action = (from: string, to?: string) => EncodeObject;
export const payment: Action = (fromAddress, toAddress = chain.address("trader")) => ({
  typeUrl: MsgSend.typeUrl,
  value: { fromAddress, toAddress, amount: coins(1_000, "uusdm") },
});
export const mint: Action = (from) =>
  execute(from, protocol.treasury, { mint: terms }, coins(1_000_000, "uusdc"));
export const swap: Action = (from) =>
  execute(
    from,
    protocol.swap,
    { swap: { route: [{ pool: 1, ask: { cw20: protocol.xms } }], ...terms } },
    coins(10_000, "uusdc"),
  );

/** Messages that use much gas in little processor time: an account pays itself, in all three coins. */
export const ballast = (address: string): EncodeObject[] =>
  Array.from({ length: 5 }, () => ({
    typeUrl: MsgSend.typeUrl,
    value: {
      fromAddress: address,
      toAddress: address,
      amount: ["uusdc", "uusdm", "uxms"].map((denom) => coin(1, denom)),
    },
  }));

/** An account that counts its own sequence, and sends to one validator. */
export class Sender {
  readonly address: string;
  readonly #client: SigningCosmWasmClient;
  readonly #node: number;
  #account: { accountNumber: number; sequence: number } | undefined;

  private constructor(address: string, client: SigningCosmWasmClient, node: number) {
    this.address = address;
    this.#client = client;
    this.#node = node;
  }

  static async of(wallet: OfflineSigner, node = 0): Promise<Sender> {
    const [account] = await wallet.getAccounts();
    return new Sender(
      account?.address ?? assert.fail("the wallet is empty"),
      await SigningCosmWasmClient.offline(wallet),
      node,
    );
  }

  /** Reads the account, which must exist before it can sign. */
  async load(): Promise<this> {
    this.#account = await chain.reader.getSequence(this.address);
    return this;
  }

  /** Replaces `load` for an account that has never signed. */
  unused(accountNumber: number): this {
    this.#account = { accountNumber, sequence: 0 };
    return this;
  }

  /** Returns the next transaction, in Base64. */
  async sign(messages: EncodeObject[], gas: number, times = 1): Promise<string> {
    const account = this.#account ?? assert.fail("the account is not loaded");
    const signer = { ...account, sequence: account.sequence++, chainId: chain.network.chain_id };
    const signed = await this.#client.sign(this.address, messages, fee(gas, times), "", signer);
    return Buffer.from(TxRaw.encode(signed).finish()).toString("base64");
  }

  /** Sends a transaction, and waits for its block. Returns nothing if the nodes have dropped it. */
  async send(
    blocks: Blocks,
    messages: EncodeObject[],
    gas: number,
    times = 1,
  ): Promise<Included | undefined> {
    const tx = await this.sign(messages, gas, times);
    const included = blocks.find(tx);
    for (let tries = 0; ; tries++) {
      const { code, log } = await rpc<Checked>(this.#node, "broadcast_tx_sync", { tx });
      if (code === 0) break;
      // This node may not have the block yet that holds the account's last transaction.
      assert.ok(code === WRONG_SEQUENCE && tries < 100, log);
      await sleep(200);
    }
    if (!(await included)) await this.load();
    return included;
  }
}

/** Creates accounts with 1,000 USDC, 1 USDM and 1,000 XMS, which are spread over the validators. */
export async function crowd(size: number, validators: number): Promise<Sender[]> {
  const senders = await Promise.all(
    Array.from({ length: size }, async (_, index) => {
      const key = createHash("sha256").update(`load ${index}`).digest();
      return Sender.of(
        await DirectSecp256k1Wallet.fromKey(key, chain.network.bech32_prefix),
        index % validators,
      );
    }),
  );
  // A benchmark uses the same accounts in each of its rounds.
  if (!(await chain.reader.getAccount(senders.at(-1)?.address ?? minter))) await fund(senders);
  for (const sender of senders) await sender.load();
  return senders;
}

async function fund(senders: Sender[]): Promise<void> {
  const size = senders.length;
  const client = await chain.connect("minter");
  assertIsDeliverTxSuccess(
    await client.signAndBroadcast(
      minter,
      [
        execute(minter, protocol.treasury, { mint: terms }, coins((100 + 2 * size) * 1e6, "uusdc")),
        execute(minter, protocol.usdm, { to_coins: {} }),
        execute(minter, protocol.xms, { to_coins: { amount: String(size * 1e9) } }),
      ],
      fee(2_000_000, 1),
    ),
  );
  client.disconnect();
  // A block has the gas for a few hundred new accounts.
  for (let first = 0; first < size; first += 300) {
    const addresses = senders.slice(first, first + 300).map(({ address }) => address);
    await chain.fund(addresses, [coin(1e9, "uusdc"), coin(1e6, "uusdm"), coin(1e9, "uxms")]);
  }
}
