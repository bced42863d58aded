// Orders to the gateway from accounts on orbit.

import assert from "node:assert/strict";

import { fromBech32, toBech32 } from "@cosmjs/encoding";
import { assertIsDeliverTxSuccess, coin, type IndexedTx } from "@cosmjs/stargate";
import { newKey, parseLink, publicKey, signedLink } from "mars-sdk";

import * as chain from "../../chain.ts";
import * as protocol from "../../protocol.ts";
import { booksHold, settled } from "../books.ts";
import { orbitAccount } from "../orbit-account.ts";
import { backing, CHANNEL, execute, gateway, ONE, remoteUsdm, usdcHere } from "./accounts.ts";

export type Visitor = Awaited<ReturnType<typeof visitor>>;

/** An account on orbit. `owner` is the address of the same key on the Mars chain. */
export async function visitor(who: chain.Role | number) {
  const account = await orbitAccount(who);
  const owner = toBech32(chain.network.bech32_prefix, fromBech32(account.address).data);
  return {
    ...account,
    owner,
    holdings: async () => ({ usdc: await account.balance("uusdc"), usdm: await account.balance(remoteUsdm) }),
    /** Returns the sequence of the packet. */
    order: (amount: bigint, denom: string, memo: string, to = gateway) =>
      account.transfer({ channel: CHANNEL, amount, denom, to, memo }),
    /** The memo that mints USDM and sends it home. `changes` replace fields of the order. */
    memo(changes: object = {}): string {
      const deadline = Math.floor(Date.now() / 1000) + 600;
      const order = {
        action: { mint: { min_out: "1" } },
        deadline,
        owner,
        forward: { receiver: account.address },
      };
      return JSON.stringify({ dest_callback: { address: gateway }, mars: { ...order, ...changes } });
    },
  };
}

/** An account with 1,000 USDC that the Mars chain has never seen. */
export async function newcomer(): Promise<Visitor> {
  const [sponsor, created] = [
    await orbitAccount("minter"),
    await visitor(100 + (await chain.reader.getHeight())),
  ];
  const funds = [coin(String(10n * ONE), "umars"), coin(String(1_000n * ONE), "uusdc")];
  assertIsDeliverTxSuccess(await sponsor.client.sendTokens(sponsor.address, created.address, funds, 2));
  return created;
}

/** Waits until a packet and all that follows from it is settled. Returns the transaction that delivered it. */
export async function relayed(sequence: string): Promise<IndexedTx> {
  const query = [{ key: "write_acknowledgement.packet_sequence", value: sequence }];
  const tx = await chain.eventually(
    `packet ${sequence}`,
    async () => (await chain.reader.searchTx(query))[0],
  );
  await settled();
  return tx;
}

/** Why the gateway's callback failed in a transaction. Empty if it did not. */
export const callbackError = ({ events }: Pick<IndexedTx, "events">): string =>
  events.flatMap(({ attributes }) => attributes).find(({ key }) => key.endsWith("callback_error"))?.value ??
  "";

/** Checks that vouchers equal escrowed coins, that coins equal locked tokens, and that the gateway has kept nothing. */
export async function supplyAddsUp(): Promise<void> {
  await booksHold();
  const { locked, outside } = await backing(protocol.usdm);
  assert.equal(outside, locked);
  const kept = [
    chain.coins(gateway, usdcHere),
    chain.coins(gateway, "uusdm"),
    chain.tokens(gateway, protocol.usdm),
  ];
  assert.deepEqual(await Promise.all(kept), [0n, 0n, 0n]);
}

/** Opens a shop, and signs its invoice for 10 USDM. */
export async function newInvoice(expiry: number): Promise<{ link: string; action: { pay: object } }> {
  const [key, payments] = [newKey(), chain.mars.network.address("payments")];
  const { events } = await execute("voter", payments, {
    open_merchant: { name: "Cafe", keys: [await publicKey(key)] },
  });
  const merchant = Number(
    events.flatMap(({ attributes }) => attributes).find((each) => each.key === "merchant")?.value,
  );
  const invoice = { merchant, id: "A-1", usdm: String(10n * ONE), expiry };
  const link = await signedLink("https://shop.example/", key, chain.network.chain_id, payments, invoice);
  return { link, action: { pay: { invoice, signature: parseLink(link)?.signature } } };
}
