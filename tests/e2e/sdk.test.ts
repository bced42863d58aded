// The TypeScript package, through a node that throttles, loses responses, and has no index and no batches.

import assert from "node:assert/strict";
import { after, test } from "node:test";

import { Secp256k1HdWallet } from "@cosmjs/amino";
import { findEvents, Mars, newKey, publicKey, Refused, signedLink } from "mars-sdk";
import { Sender } from "mars-sdk/signing";

import * as chain from "./chain.ts";
import * as protocol from "./protocol.ts";
import { withBudget } from "./stage.ts";
import { unreliableNode } from "./unreliable.ts";

const node = await unreliableNode(chain.rpc, {
  seed: 1,
  throttle: 10,
  retryAfter: 0,
  loseResponse: 2,
  noIndex: true,
  noBatches: true,
});
const { file } = chain.mars.network;
const mars = new Mars({
  ...file,
  apis: { ...file.apis, rpc: [{ address: node.url }] },
  mars: { ...file.mars, convert: true },
});
after(async () => {
  await node.close();
  chain.disconnect();
});

// New accounts, because other tests read the cw20 balances of the test accounts. They sign like hardware wallets.
const newcomer = async () =>
  Sender.of(mars, await Secp256k1HdWallet.generate(12, { prefix: file.bech32_prefix }));
const [alice, bob] = [await newcomer(), await newcomer()];
const held = async ({ address }: Sender, symbol: string) =>
  (await chain.mars.balance(address, symbol)).amount;

test("two mints that are sent at once are each paid once, and arrive as coins", async () => {
  await chain.fund(
    [alice.address],
    [
      { denom: chain.feeDenom, amount: "100000" },
      { denom: "uusdc", amount: "300000000" },
    ],
  );
  const quote = await mars.mint("100 USDC");
  await Promise.all([alice.send(quote), alice.send(quote)]);
  assert.equal(await held(alice, "USDC"), 100_000_000n);
  assert.equal(await chain.tokens(alice.address, protocol.usdm), 0n);
  assert((await chain.coins(alice.address, "uusdm")) > 199_000_000n);
});

test("a newcomer who is paid an invoice can spend it without another coin", async () => {
  const key = newKey();
  const payments = mars.network.address("payments");
  const open_merchant = { name: "Bakery", payout: bob.address, keys: [await publicKey(key)] };
  const { events } = await alice.send([mars.network.call("payments", { open_merchant })]);
  const merchant = Number(findEvents(events, payments, "mars_merchant")[0]?.merchant);
  const invoice = { merchant, id: "cake", usdm: "20000000", expiry: (await mars.now()) + 900 };
  const quote = await mars.payInvoice(await signedLink("", key, file.chain_id, payments, invoice), {
    with: "USDC",
  });
  await alice.send(quote);
  assert.equal(await held(bob, "USDM"), 20_000_000n);
  await assert.rejects(
    alice.send(quote),
    (error) => error instanceof Refused && error.refusal.code === "duplicate",
  );

  await assert.rejects(bob.send(mars.transfer(alice.address, "20 USDM")), { reason: "no fee" });
  let fee = 0n;
  await bob.send(mars.transfer(alice.address, "15 USDM"), {
    onPlanned: (plan) => {
      fee = plan.fee.amount;
    },
  });
  assert.equal(await chain.coins(bob.address, "uusdm"), 5_000_000n - fee);
});

test("coins are swapped, redeemed and exited as quoted", async () => {
  await withBudget(10_000_000n);
  for (const ask of [
    () => mars.swap("10 USDM", "XMS"),
    () => mars.redeem("10 USDM"),
    () => mars.exit("10 USDM"),
  ]) {
    const quote = await ask();
    const { asset, amount } = quote.gets[0] ?? assert.fail("the quote pays nothing");
    const before = await held(alice, asset.symbol);
    await alice.send(quote);
    assert((await held(alice, asset.symbol)) - before >= (amount * 995n) / 1000n);
  }
  assert.deepEqual(await protocol.brokenInvariants(), []);
});
