// An account that exists only on orbit mints, spends and sells USDM with single transfers, and loses nothing when they fail.

import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { afterEach, before, describe, test } from "node:test";

import { fromHex, fromUtf8 } from "@cosmjs/encoding";
import type { Coin, IndexedTx } from "@cosmjs/stargate";

import * as chain from "../../chain.ts";
import { home, marsd, result } from "../../marsd.ts";
import * as protocol from "../../protocol.ts";
import { settled } from "../books.ts";
import { get, marsRest, network, until } from "../control.ts";
import { attribute, hermes } from "../tools.ts";
import { CHANNEL, ONE, remoteUsdm, usdcHere } from "./accounts.ts";
import {
  callbackError,
  newcomer,
  newInvoice,
  relayed,
  supplyAddsUp,
  type Visitor,
  visitor,
} from "./orders.ts";

const packetIn = (tx: IndexedTx, event: string): { amount: string; memo: string } =>
  JSON.parse(fromUtf8(fromHex(attribute(tx, event, "packet_data_hex"))));

async function usdmFor(usdc: bigint): Promise<bigint> {
  const { receipt, refusal } = await protocol.simulateMint({ native: usdcHere }, usdc);
  return BigInt(receipt?.usdm ?? assert.fail(JSON.stringify(refusal)));
}

describe("the gateway", () => {
  let user: Visitor;
  before(async () => (user = await newcomer()));
  afterEach(supplyAddsUp);

  const quote = (...args: string[]) =>
    result<{ memo: string }>("query", "gateway", ...args, "--owner", user.owner, "--forward", user.address);

  async function isRefunded(
    sender: Visitor,
    reason: RegExp,
    ...order: Parameters<Visitor["order"]>
  ): Promise<void> {
    const before = await sender.holdings();
    assert.match(callbackError(await relayed(await sender.order(...order))), reason);
    assert.deepEqual(await sender.holdings(), before);
  }

  /** Checks that the USDM for 10 USDC reaches its owner here when `order` cannot send it home. */
  async function staysWithOwner(order: (amount: bigint) => Promise<string>): Promise<void> {
    const [remote, here] = [await user.holdings(), await chain.coins(user.owner, "uusdm")];
    const minted = await usdmFor(10n * ONE);
    await relayed(await order(10n * ONE));
    assert.deepEqual(await user.holdings(), { ...remote, usdc: remote.usdc - 10n * ONE });
    // The keeper may have been faster.
    const failure = (await marsd(["tx", "gateway", "withdraw", user.owner, "--from", "trader"])).stderr;
    assert.equal(await chain.coins(user.owner, "uusdm"), here + minted, failure);
  }

  test("the chain has no MARS", async () => {
    const { supply } = await get<{ supply: Coin[] }>(`${marsRest}/cosmos/bank/v1beta1/supply`);
    assert.deepEqual(
      supply.map(({ denom }) => denom),
      [usdcHere, "sats", "ubusd", "uusdm", "uxms"],
    );
  });

  test("an account that exists only on the other chain mints USDM, holds it at home, and sells it back", async (t) => {
    const minted = await usdmFor(100n * ONE);
    const mint = await relayed(
      await user.order(100n * ONE, "uusdc", (await quote("mint-memo", "100USDC", "--way", "mint")).memo),
    );
    assert.deepEqual(await user.holdings(), { usdc: 900n * ONE, usdm: minted }, callbackError(mint));
    await supplyAddsUp();

    const sale = await relayed(
      await user.order(minted, remoteUsdm, (await quote("sell-memo", `${minted}uusdm`, "USDC")).memo),
    );
    assert.equal(callbackError(sale), "");
    const paid = BigInt(packetIn(sale, "send_packet").amount);
    assert.ok(paid > 99n * ONE, `${paid}`);
    assert.deepEqual(await user.holdings(), { usdc: 900n * ONE + paid, usdm: 0n });
    assert.equal(await chain.reader.getAccount(user.owner), null);
    t.diagnostic(`gas of the relay: ${mint.gasUsed} to mint, ${sale.gasUsed} to sell`);
  });

  test("it exits from the other chain or from here, for the exit fee", async () => {
    const [{ usdc }, trader] = [await user.holdings(), await visitor("trader")];
    await relayed(await user.order(100n * ONE, "uusdc", user.memo()));
    const { memo } = await quote("sell-memo", "100USDM", "USDC", "--way", "exit");
    const exit = await relayed(await user.order(100n * ONE, remoteUsdm, memo));
    assert.deepEqual(await user.holdings(), { usdc: usdc - 50_000n, usdm: 0n }, callbackError(exit));

    const before = await trader.balance("uusdc");
    await result(
      "tx",
      "gateway",
      "order",
      "2USDM",
      "USDC",
      "--way",
      "exit",
      "--forward",
      trader.address,
      "--channel",
      CHANNEL,
      "--from",
      "trader",
    );
    await settled();
    assert.equal(await trader.balance("uusdc"), before + 1_999_000n);
  });

  test("an invoice is paid with one transfer, and a second or late payment is refunded", async () => {
    const { link } = await newInvoice((await chain.now()) + 600);
    const { amount, memo } = await result<{ amount: string; memo: string }>(
      "query",
      "gateway",
      "pay-memo",
      link,
      "USDC",
      "--owner",
      user.owner,
    );
    const paid = await relayed(await user.order(BigInt(amount), "uusdc", memo));
    assert.deepEqual(
      ["usdm", "refund_to"].map((key) => attribute(paid, "wasm-mars_payment", key)),
      [amount, user.owner],
    );
    await isRefunded(user, /duplicate/, BigInt(amount), "uusdc", memo);
    const { action } = await newInvoice((await chain.now()) - 1);
    await isRefunded(user, /deadline/, BigInt(amount), "uusdc", user.memo({ action, forward: undefined }));
  });

  test("marsd refuses an address of the wrong chain", async () => {
    for (const line of [
      `query gateway mint-memo 1USDC --owner trader --forward ${user.owner}`,
      `tx ibc transfer ${user.owner} 1USDM --channel ${CHANNEL} --from trader`,
    ])
      assert.match((await marsd(line.split(" "))).stderr, /not an address on orbit-local-1/);
  });

  test("the chain registry gets the file of its channel", async () => {
    const {
      ibc: [file = ""],
    } = await result<{ ibc: string[] }>("chain", "registry", "--out", `${home}/registry`);
    const { chain_2, channels } = JSON.parse(readFileSync(file, "utf8"));
    assert.deepEqual(Object.values(chain_2).sort(), [
      "07-tendermint-0",
      "connection-0",
      "orbit-local-1",
      "orbitlocal",
    ]);
    assert.deepEqual(channels[0].chain_2, { channel_id: CHANNEL, port_id: "transfer" });
  });

  test("a forwarding memo arrives byte for byte, and the coins come back into the gateway", async () => {
    const memo =
      '{ "forward":{"receiver":"0xAbC", "next":"{\\"n\\":18446744073709551617}"},\n\t"z":1.50,"a":"<é\\u00e9&🚀>" }';
    const out = await relayed(
      await user.order(10n * ONE, "uusdc", user.memo({ forward: { receiver: user.address, memo } })),
    );
    const value = attribute(out, "send_packet", "packet_sequence");
    const [arrival] = await user.client.searchTx([{ key: "write_acknowledgement.packet_sequence", value }]);
    const packet = packetIn(arrival ?? assert.fail("nothing arrived"), "recv_packet");
    assert.equal(packet.memo, memo);

    const action = { sell: { route: [{ pool: 2, ask: { native: usdcHere } }], min_out: "1" } };
    const back = await relayed(
      await user.order(BigInt(packet.amount), remoteUsdm, user.memo({ action, forward: undefined })),
    );
    assert.ok((await chain.coins(user.owner, usdcHere)) > 9_900_000n, callbackError(back));
  });

  test("a mint above the cap is refunded", async () => {
    const whale = await visitor("trader");
    const amount = 9_000_000n * ONE;
    const { refusal } = await protocol.simulateMint({ native: usdcHere }, amount);
    assert.match(refusal?.code ?? "", /cap|limit/);
    await isRefunded(whale, new RegExp(`${refusal?.code}`), amount, "uusdc", whale.memo());
  });

  test("an order after its deadline is refunded", async () => {
    await isRefunded(user, /deadline/, ONE, "uusdc", user.memo({ deadline: (await chain.now()) - 1 }));
  });

  test("an order whose coins go to another receiver is refunded", async () => {
    await isRefunded(user, /receiver/, ONE, "uusdc", user.memo(), chain.address("trader"));
  });

  test("a return that the other chain refuses stays with its owner", () =>
    staysWithOwner((amount) => user.order(amount, "uusdc", user.memo({ forward: { receiver: "nobody" } }))));

  test("a return that times out stays with its owner", () =>
    staysWithOwner(async (amount) => {
      const timeout = 15;
      await network("kill", "relayer");
      try {
        const sequence = await user.order(
          amount,
          "uusdc",
          user.memo({ forward: { receiver: user.address, timeout } }),
        );
        await hermes(
          "hermes.toml",
          "tx",
          "packet-recv",
          "--src-chain",
          "orbit-local-1",
          "--dst-chain",
          chain.network.chain_id,
          "--src-port",
          "transfer",
          "--src-channel",
          CHANNEL,
        );
        const expiry = ((await chain.now()) + timeout + 1) * 1000;
        await until(
          "the timeout",
          90,
          async () => Date.parse((await user.client.getBlock()).header.time) > expiry,
        );
        return sequence;
      } finally {
        await network("start", "relayer");
      }
    }));
});
