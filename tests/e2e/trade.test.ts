// Prices and gas limits in both clients, with the main network's parameters. MARS_MINTS sets the number of mints.

import assert from "node:assert/strict";
import { test } from "node:test";

import { type Calls, formatUnits, PoorPrice, pay, quoteTrade, receiptOf, smallerHelps } from "mars-sdk";
import { Sender, WouldFail } from "mars-sdk/signing";

import { asDao, enterStageTwo, feed, mars, marsd, minter, result, skip } from "./mainnet.ts";
import { epoch } from "./rules.ts";

const { network } = mars;
const held = async (symbol: string) => (await mars.balance(minter.address, symbol)).amount;

async function undone<T>(act: () => Promise<T>): Promise<T> {
  const snapshot = await mars.rpc.call<object>("dev_snapshot");
  return act().finally(() => mars.rpc.call("dev_revert", snapshot));
}

// A sender waits for the block of its last transaction, which may have been undone.
const send: Sender["send"] = (...args) => new Sender(mars, minter.signer, minter.address).send(...args);

/** What a trade pays, which must be the same in both clients. */
async function traded(amount: string, symbol: string): Promise<bigint> {
  const before = await held(symbol);
  const after = await undone(async () => send(await mars.trade(amount, symbol)).then(() => held(symbol)));
  assert.equal(
    await undone(() => marsd(`tx trade ${amount} ${symbol} --from minter`).then(() => held(symbol))),
    after,
  );
  return after - before;
}

test("USDM sells in any size for no more than the exit fee", async () => {
  for (const usdm of [100n, 400_000n, 5_000_000n]) {
    const usdc = await traded(`${usdm}USDM`, "USDC");
    assert(usdc >= usdm * 999_500n, `${usdm} USDM paid ${usdc} uusdc`);
  }
});

test("in stage 1, USDC buys millions of USDM at par, and an exit needs no feeders", () =>
  undone(async () => {
    assert.equal(await traded("2000000USDC", "USDM"), 2_000_000_000_000n);
    await skip(86_400);
    assert.deepEqual((await mars.trade("400000USDM", "USDC")).stale, []);
    assert.equal(await traded("400000USDM", "USDC"), 399_800_000_000n);
  }));

// The remaining tests run in stage 2.
test("USDC buys USDM at par up to the mint limit, and not at any price beyond it", async () => {
  await enterStageTwo();
  const { mint_limit, room } = await mars.query(network.query("treasury", { epoch: {} }));
  const limit = BigInt(Math.min(Number(mint_limit.level), Number(room)));
  for (const usdc of [100_000_000n, limit])
    assert.equal(await traded(`${formatUnits(usdc, 6)}USDC`, "USDM"), usdc);
  await assert.rejects(mars.trade("9000000USDC", "USDM"), /mint_limit/);
  await assert.rejects(marsd("tx trade 9000000USDC USDM --from minter"), {
    stderr: /cannot mint.*cannot swap.*mint_limit/s,
  });
});

test("a swap that barely beats the exit cannot slip below it", () =>
  undone(async () => {
    await marsd("tx swap sell 101000USDC USDM --from minter");
    const { way, minReceived } = await mars.trade("200000USDM", "USDC");
    assert.equal(way, "swap");
    const { stdout } = await marsd("tx trade 200000USDM USDC --from minter --dry-run");
    for (const least of [minReceived[0]?.amount, /"min_out": "(\d+)/.exec(stdout)?.[1]])
      assert(Number(least) >= 199_900e6, `${least}`);
  }));

test("a small sale survives another one ahead of it while it still beats the exit", () =>
  undone(async () => {
    const quote = await mars.trade("100USDM", "USDC");
    assert.equal(quote.way, "swap");
    const { stdout } = await marsd("tx trade 100USDM USDC --from minter --dry-run");
    assert.deepEqual(
      [`${quote.minReceived[0]?.amount}`, /"min_out": "(\d+)/.exec(stdout)?.[1]],
      ["99950000", "99950000"],
    );
    await marsd("tx swap sell 1000USDM USDC --from minter");
    await send(quote);
  }));

test("an exit survives a price report that shrinks its XMS", () =>
  undone(async () => {
    // The surplus absorbs the first tenth of a cent, and the anchor needs eight seconds to follow.
    await feed("USDC=0.9987 XMS=0.25 BTC=60000");
    await skip(10);
    const quote = await mars.trade("1000USDM", "USDC", { way: "exit" });
    const { stdout } = await marsd("tx treasury exit 1000USDM --from minter --dry-run");
    assert.equal(quote.gets[1]?.asset.symbol, "XMS");
    const [, xms] = [...stdout.matchAll(/"least": "(\d+)/g)];
    assert.equal(xms?.[1], `${quote.minReceived[1]?.amount}`);
    await feed("USDC=0.9988 XMS=0.25 BTC=60000");
    await send(quote);
  }));

test("an exit with much of an asset whose price is old warns, and goes through", () =>
  undone(async () => {
    await feed();
    await mars.rpc.call("dev_setBalance", [minter.address, "1200000000sats"]);
    await send(await mars.mint("12BTC"));
    assert.equal((await mars.trade("400000USDM", "USDC")).way, "exit");
    await skip(150);
    await feed("USDC=1 XMS=0.25");
    const { way, warnings } = await mars.trade("400000USDM", "USDC");
    assert.deepEqual([way, warnings], ["exit", ["stale"]]);
    assert.match(
      (await marsd("tx trade 400000USDM USDC --from minter --quiet")).stderr,
      /warning: .*BTC is not current/,
    );
    await marsd("tx pause-all --from guardian");
    assert((await traded("100USDM", "USDC")) > 90_000_000n);
    await assert.rejects(mars.trade("100USDM", "XMS"), /paused.*Mars\.exit/);
    await assert.rejects(marsd("tx trade 100USDM XMS --from minter"), {
      stderr: /hint: get .* with marsd tx treasury exit/,
    });
  }));

test("just above the mint limit, a trade names what fits, and takes the pool only on request", () =>
  undone(async () => {
    await feed();
    await send(await mars.mint("561000USDC"));
    const { fits } = await mars.trade("440000USDC", "USDM").then(
      () => assert.fail("it swaps"),
      (error: PoorPrice) => error,
    );
    assert(fits && fits.amount >= 439_000_000_000n);
    assert.equal((await mars.trade(fits, "USDM")).way, "mint");
    const line = "tx trade 440000USDC USDM --from minter --dry-run --output json";
    await assert.rejects(marsd(line), { code: 6, stderr: /trade 439,0\d\d USDC now/ });
    for (const flag of ["--way swap", "--max-loss 5"])
      assert.match(JSON.parse((await marsd(`${line} ${flag}`)).stderr).warning, /below the oracle/);
    for (const options of [{ way: "swap" }, { maxLoss: 500n }] as const)
      assert.deepEqual((await mars.trade("440000USDC", "USDM", options)).warnings, ["loss"]);
  }));

test("a smaller amount is advised for a budget or a small pool, but not without a pool", async () => {
  const quote = (pay: string, wanted: string) => {
    const { asset: get, amount } = network.amount(wanted);
    return quoteTrade(mars, network, {
      pay: network.asset(pay),
      get,
      amount,
      exact: "get",
      maxLoss: 10_000n,
    });
  };
  const { fits } = (await quote("USDM", "360000XMS")).unavailable[0] ?? {};
  assert.equal((await mars.trade(fits ?? assert.fail("nothing fits"), "XMS")).way, "redeem");
  assert(smallerHelps(await quote("USDC", "900000000XMS")));
  assert(!smallerHelps(await quote("BTC", "1USDC")));
});

test("in a crash, exits and the backing are valued at the reports, even once those are late or paused", () =>
  undone(async () => {
    await feed("USDC=0.8 XMS=0.2 BTC=60000");
    for (const [status, cause, next] of [
      ["held", /USDC trails the reports/, () => skip(150)],
      ["stale", /includes no XMS/, () => marsd("tx oracle pause USDC --from guardian")],
      ["paused", /USDC is not current/, async () => {}],
    ] as const) {
      await marsd("dev mine");
      const { getsValue = 0n } = await mars.exit("1000USDM");
      assert(getsValue > 799_000_000n && getsValue < 802_000_000n, `${status}: ${getsValue}`);
      const { stdout, stderr } = await marsd(
        "tx treasury exit 1000USDM --from minter --dry-run --output json",
      );
      assert(stdout.includes(`"worth": "${getsValue}"`), stdout);
      assert.match(stderr, cause);
      const { backing } = await result<{ backing: { coverage: string; status: string } }>(
        "query treasury solvency",
      );
      for (const each of [backing, await mars.backing()])
        assert.deepEqual([BigInt(each.coverage ?? 0) / 100n, each.status], [80n, status]);
      await next();
    }
  }));

test("the package's maximum keeps a reserve of the only fee coin, and marsd's warns", () =>
  undone(async () => {
    assert.equal((await mars.max(minter.address, "USDC")).amount, await held("USDC"));
    const { address } = await result<{ address: string }>("keys add newcomer");
    await marsd("dev set-balance newcomer 10MARS");
    const { amount } = await mars.max(address, "MARS");
    assert(amount > 9_000_000n && amount < 10_000_000n, `${amount}`);
    assert.match(
      (await marsd("tx bank send minter maxMARS --from newcomer --quiet")).stderr,
      /warning: this leaves no MARS for fees/,
    );
  }));

test("an exit warns if the wanted asset's price is old, and is still open", () =>
  undone(async () => {
    await skip(150);
    const { stale } = await mars.trade("400000USDM", "USDC");
    assert.deepEqual(stale, [network.asset("USDC")]);
    assert.match((await marsd("tx trade 400000USDM USDC --from minter")).stderr, /USDC is not current/);
  }));

test("a buyer of XMS redeems", async () => {
  assert.equal(await traded("1000USDM", "XMS"), 3_988_000_000n);
});

test("an exact amount is bought from the treasury too", async () => {
  const { asset: get, amount } = network.amount("399800USDC");
  const { best } = await quoteTrade(mars, network, { pay: network.asset("USDM"), get, amount, exact: "get" });
  assert.equal(best?.way, "exit");
  assert((best.gets[0]?.amount ?? 0n) >= amount && best.pays.amount < 400_000_000_010n);
});

test("a pool far from the oracle stops a trade and a swap", () =>
  undone(async () => {
    assert.match(
      (await marsd("tx swap sell 400000USDM USDC --from minter")).stderr,
      /pays more if you exit: 399,800 USDC/,
    );
    await marsd("tx swap sell 800000USDC XMS --max-impact 50 --from minter");
    await assert.rejects(mars.trade("100USDC", "XMS"), PoorPrice);
    await assert.rejects(marsd("tx trade 100USDC XMS --from minter"), {
      stderr: /hint: accept the loss with --max-loss 50/,
    });
    await send(await mars.trade("100USDC", "XMS", { maxLoss: 5_000n }));
    await marsd("tx trade 100USDC XMS --max-loss 50 --from minter");
    await assert.rejects(marsd("tx swap buy 100XMS USDC --from minter"), {
      code: 6,
      stderr: /--max-loss 50/,
    });
    assert.match(
      (await marsd("tx swap buy 100XMS USDC --max-loss 50 --from minter")).stderr,
      /warning: .* 49\.\d+ % below the oracle/,
    );
  }));

test("a seller whom the pools refuse is told of the exit", () =>
  assert.rejects(marsd("tx swap sell 5000000USDM USDC --from minter"), {
    stderr: /treasury pays 4,997,500 USDC if you exit/,
  }));

test("errors show LP tokens and an exit's minimum as they were typed", async () => {
  for (const [line, shown] of [
    ["swap provide 2 5USDM,5USDC --min-lp 500LP", /limit 500 LP/],
    ["swap withdraw 2 5LP", /\b5 LP/],
    // Both are 10^8 base units.
    ["treasury exit 100USDM --min-out 1BTC", /limit 1 BTC/],
  ] as const)
    await assert.rejects(marsd(`tx ${line} --from minter`), { stderr: shown });
});

test("a low balance or a bad checksum is the sender's fault", async () => {
  await assert.rejects(send(mars.transfer(minter.address, "99000000USDC")), WouldFail);
  await assert.rejects(send(mars.transfer(`mars1${"p".repeat(38)}`, "1USDC")), WouldFail);
});

/** Estimates a command or calls at the end of a closed epoch, and sends them 10 to 60 seconds later. */
async function acrossAnEpoch(what: string | (() => Promise<Calls>), round = 0): Promise<void> {
  const delay = 10 + ((round * 37) % 51);
  await skip(Math.max(0, epoch - ((await mars.now()) % epoch) - delay));
  await feed();
  let included: { events: object[] };
  if (typeof what === "string") {
    const { gas_limit } = await result<{ gas_limit: string }>(`${what} --from minter --dry-run`);
    await skip(delay);
    // With a fixed limit, marsd does not try again.
    included = await result(`${what} --from minter --gas ${gas_limit}`);
  } else {
    included = await send(await what(), { onPlanned: () => skip(delay) });
  }
  assert.match(JSON.stringify(included.events), /wasm-mars_epoch/);
}

const mint = async () => (await mars.mint("1USDC")).calls;

async function everyCallAcrossAnEpoch(): Promise<void> {
  await skip(epoch - ((await mars.now()) % epoch));
  await marsd("tx treasury poke --from keeper");
  for (const call of ["poke", "mint 1USDC", "redeem 1USDM"]) await acrossAnEpoch(`tx treasury ${call}`);
  await acrossAnEpoch(async () => [network.call("treasury", { poke: {} })]);
  await acrossAnEpoch(mint);
}

test("pokes, mints and redemptions have the gas to close an epoch", everyCallAcrossAnEpoch);

test("a settlement has the gas for all claims that a minute's budget pays", () =>
  undone(async () => {
    // Production's limit pays only 17 USDM a minute. The highest one lets the most claims become payable.
    const set_reserve_limits = { per_day: "1000000000000000", per_usdm: "0.6" };
    await asDao(`wasm execute ${network.address("treasury")} ${JSON.stringify({ set_reserve_limits })}`);
    await skip(epoch);
    await feed();
    const { epoch_budget } = receiptOf(
      await mars.query(network.query("treasury", { simulate_redeem: { usdm: "1000000" } })),
    );
    const redeem = (amount: bigint) =>
      pay(
        network.address("treasury"),
        { asset: network.asset("USDM"), amount },
        { redeem: { min_out: "0", deadline: 2 ** 32, queue: true } },
      );
    // The first claim holds up the others for several seconds.
    const queue = [BigInt(epoch_budget) + 3_000_000_000n, ...Array<bigint>(29).fill(10_000_000n)].map(redeem);
    await send(queue);
    const settled = ({ events }: { events: object[] }) =>
      JSON.stringify(events).match(/wasm-mars_claim_settled/g)?.length;
    const settle = [network.call("treasury", { settle: { limit: 30 } })];
    assert.equal(await undone(() => send(settle).then(settled)), 1);
    assert.equal(await undone(() => send(settle, { onPlanned: () => skip(60) }).then(settled)), 30);
    const { gas_limit } = await result<{ gas_limit: string }>("tx treasury settle --from minter --dry-run");
    await skip(60);
    assert.equal(settled(await result(`tx treasury settle --from minter --gas ${gas_limit}`)), 30);
  }));

const MINTS = Number(process.env["MARS_MINTS"] ?? 10);
test(`none of ${MINTS} mints runs out of gas`, async () => {
  for (let round = 0; round < MINTS; round++)
    await acrossAnEpoch(round % 2 ? mint : "tx treasury mint 1USDC", round);
});

test("the gas also suffices with twenty assets, most of them with stale prices", async () => {
  const denoms = Array.from({ length: 18 }, (_, at) => `ibc/${String(at).padStart(64, "A")}`);
  for (const denom of denoms) {
    await asDao(`oracle set-source native:${denom} --feeders feeder1,feeder2,feeder3,faucet,staker`);
    const register_asset = { asset: { native: denom }, level: "stable", decimals: 6, cap: "1000000000" };
    await asDao(`wasm execute ${network.address("treasury")} ${JSON.stringify({ register_asset })}`);
  }
  await mars.rpc.call("dev_setBalance", [minter.address, denoms.map((denom) => `1000000${denom}`).join()]);
  await feed(`USDC=1 XMS=0.25 BTC=60000 ${denoms.map((denom) => `native:${denom}=1`).join(" ")}`);
  for (const native of denoms)
    await send(await mars.mint({ asset: network.assetOf({ native }), amount: 1_000_000n }));
  await everyCallAcrossAnEpoch();
});
