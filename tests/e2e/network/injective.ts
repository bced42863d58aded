// USDC from Injective's own node, over Hermes with the settings that we generate. tests/network --injective runs these
// tests, each of which builds on those before it.

import assert from "node:assert/strict";
import { after, test } from "node:test";

import * as chain from "../chain.ts";
import { output, result } from "../marsd.ts";
import { pending, voucher } from "./channels.ts";
import { injectiveRest, marsRest, network, until } from "./control.ts";
import * as guide from "./injective/guide.ts";
import * as injective from "./injective/node.ts";
import { CHANNEL, escrow, HOOK, sendInj, transfer, USDC, user } from "./injective/node.ts";
import { whileStaking } from "./injective/staking.ts";
import { startWatcher } from "./injective/watcher.ts";
import { doctor } from "./mars-chain/doctor.ts";

const ONE = 1_000_000n;
/** Seconds for a transfer and its acknowledgement. Hermes looks for missed packets only every 100 blocks. */
const PROMPT = 30;

const hop = { port_id: "transfer", channel_id: CHANNEL };
const [usdcHere, remoteUsdm] = [voucher(hop, USDC), voucher(hop, "uusdm")];
const usdcOf = (role: chain.Role) => chain.coins(chain.address(role), usdcHere);
const holdings = async () => ({
  usdc: await injective.balance(injectiveRest, user, USDC),
  usdm: await injective.balance(injectiveRest, user, remoteUsdm),
});

/** Waits until no transfer is pending. Injective goes first, because an order from there can start a transfer back. */
const settled = (limit = 120) =>
  until(
    "the pending transfers",
    limit,
    async () => (await pending(injectiveRest)) + (await pending(marsRest)) === 0,
  );

type Quote = Record<"receiver" | "memo" | "expected", string>;
const quoteOf = (...query: string[]) =>
  result<Quote>("query", "gateway", ...query, "--owner", "trader", "--forward", user);

/** Sends a coin with the memo of `marsd query gateway`, for proceeds on Injective. Returns the quoted proceeds. */
async function order(coin: string, ...query: string[]): Promise<bigint> {
  const quote = await quoteOf(...query);
  await transfer(quote.receiver, coin, "--memo", quote.memo);
  await settled();
  return BigInt(quote.expected);
}

after(chain.disconnect);

test("the launch guide opens the channel, and sends 1 USDC there and back", async () => {
  assert.match(await guide.openChannel(), new RegExp(`sent over +${CHANNEL} of injective-1`));
  await network("start", "relayer");
  const before = await holdings();
  await guide.sendFirstUsdc();
  await until("the first USDC", 120, async () => (await usdcOf("keeper")) === ONE);
  assert.match(await guide.returnFirstUsdc(), /\b1(\.0+)? USDC/);
  await settled();
  assert.deepEqual([await holdings(), await usdcOf("keeper")], [before, 0n]);
});

test("the protocol is deployed with that USDC", async () => {
  await transfer(chain.address("deployer"), `${4_000_000n * ONE}${USDC}`);
  await settled();
  await network("up");
  assert.match(await doctor("escrow of USDC"), /^ok: 4,?000,?000(\.0+)? USDC here/);
});

test("an account on Injective mints and exits through the gateway", async () => {
  const { usdc } = await holdings();
  const minted = await order(`${100n * ONE}${USDC}`, "mint-memo", "100USDC", "--way", "mint");
  assert.ok(minted > 99n * ONE, `${minted}`);
  assert.deepEqual(await holdings(), { usdc: usdc - 100n * ONE, usdm: minted });

  const paid = await order(`${minted}${remoteUsdm}`, "sell-memo", `${minted}uusdm`, "USDC", "--way", "exit");
  assert.ok(paid > 99n * ONE, `${paid}`);
  assert.deepEqual(await holdings(), { usdc: usdc - 100n * ONE + paid, usdm: 0n });
});

test("an order that the gateway rejects is refunded", async () => {
  const before = await holdings();
  await order(`${100n * ONE}${USDC}`, "mint-memo", "100USDC", "--way", "mint", "--min-out", "101USDM");
  assert.deepEqual(await holdings(), before);
  const arrivals = await chain.reader.searchTx("write_acknowledgement.packet_dst_port='transfer'");
  assert.match(JSON.stringify(arrivals.at(-1)?.events), /callback_error[^}]*min_out: /);
});

test("transfers arrive promptly while most blocks change a validator's power", (t) =>
  whileStaking(async () => {
    await until("a change of power", 60, async () => injective.changesPower(await injective.height()));
    const [first, before] = [await injective.height(), await holdings()];
    const sent: number[] = [];
    for (let round = 0; round < 3; round++) {
      sent.push(await transfer(chain.address("trader"), `${ONE}${USDC}`));
      const there = await settled(PROMPT);
      assert.equal(await usdcOf("trader"), ONE);
      const flags = ["--channel", CHANNEL, "--from", "trader", "--gas-prices", "0.08uxms", "--yes"];
      await output("tx", "ibc", "transfer", user, "1USDC", ...flags);
      const back = await settled(PROMPT);
      assert.deepEqual(await holdings(), before);
      t.diagnostic(`acknowledged after ${there} s from Injective, and ${back} s to it`);
    }

    const blocks = (await injective.height()) - first;
    const changed: number[] = [];
    for (let block = first; block < first + blocks; block++)
      if (await injective.changesPower(block)) changed.push(block);
    t.diagnostic(`${changed.length} of ${blocks} blocks changed the power`);
    assert.ok(changed.length > blocks / 2);
    assert.ok(
      sent.some((block) => changed.includes(block)),
      "no transfer was in such a block",
    );
  }));

const FROZEN = new RegExp(`^problem: frozen .* ${escrow};`);
const ALERT = "critical escrow_frozen firing";

test("doctor and the watcher are quiet until the issuer pauses USDC", async (t) => {
  const watcher = startWatcher();
  t.after(watcher.stop);
  assert.match(await doctor("escrow of USDC"), /^ok: .*; not frozen$/);
  await watcher.logs("freeze of USDC: not frozen");
  assert.deepEqual(watcher.notices(), []);

  await sendInj(HOOK, 1);
  await assert.rejects(transfer(chain.address("trader"), `${ONE}${USDC}`), /restricted by EVM hook/);
  assert.match(await doctor("escrow of USDC"), FROZEN);
  assert.deepEqual(await watcher.firstNotices(), [ALERT]);

  await sendInj(HOOK, 2);
  assert.match(await doctor("escrow of USDC"), /^ok: .*; not frozen$/);
});

test("a hook that runs out of gas is no freeze", async () => {
  await sendInj(HOOK, 2);
  assert.match(await doctor("escrow of USDC"), /^ok: .*; freeze not checked: .*out of gas/);
  await sendInj(HOOK, 1);
});

test("the relayer's job refunds others while one sender is blacklisted", async (t) => {
  // The user pays its fees, because the hook blacklists an account by its balance of INJ.
  const { address: blocked } = JSON.parse(
    await injective.injectived("keys", "add", "blocked", "--output", "json"),
  );
  await injective.transact("feegrant", "grant", user, blocked);
  await injective.transact("bank", "send", user, blocked, `${2n * ONE}${USDC}`);
  const before = await holdings();
  const { receiver, memo } = await quoteOf("mint-memo", "1000USDC", "--way", "mint", "--min-out", "1001USDM");

  await network("kill", "relayer");
  t.after(() => network("start", "relayer"));
  // Each sends an order that the gateway rejects, and a transfer that times out after a nanosecond.
  for (const flags of [
    ["--memo", memo],
    ["--packet-timeout-timestamp", "1"],
  ]) {
    await transfer(receiver, `${ONE}${USDC}`, ...flags, "--from", blocked, "--fee-granter", user);
    await transfer(receiver, `${1000n * ONE}${USDC}`, ...flags);
  }
  await sendInj(blocked, 1);
  await sendInj(HOOK, 1);
  const state = async () => ({
    owed: before.usdc - (await holdings()).usdc,
    pending: await pending(injectiveRest),
  });
  const duringPause = await guide.clearPackets().catch(String);
  assert.deepEqual(await state(), { owed: 2000n * ONE, pending: 4 });

  await sendInj(HOOK, 2);
  const afterPause = await guide.clearPackets().catch(String);
  assert.deepEqual(await state(), { owed: 0n, pending: 2 });
  assert.match(duringPause, /clear-packets: 4 pending/);
  assert.match(afterPause, /clear-packets: 2 pending.*(\ninjective-1 transfer channel-0 \d+){2}\n$/);

  await sendInj(blocked, 1);
  await guide.clearPackets();
  assert.equal(await injective.balance(injectiveRest, blocked, USDC), 2n * ONE);
});

test("doctor and the watcher report a blacklisted escrow, while others can still send USDC", async (t) => {
  await sendInj(escrow, 1);
  await injective.transact("bank", "send", user, user, `1${USDC}`);
  assert.match(await doctor("escrow of USDC"), FROZEN);
  const watcher = startWatcher();
  t.after(watcher.stop);
  assert.deepEqual(await watcher.firstNotices(), [ALERT]);
});
