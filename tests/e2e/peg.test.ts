// The keeper's jobs `peg` and `guard`, on a new chain, whose treasury holds only USDC.

import assert from "node:assert/strict";
import { before, describe, test } from "node:test";

import * as chain from "./chain.ts";
import { moveTo } from "./clock.ts";
import { decide } from "./dao.ts";
import { withIbcV2 } from "./ibc-v2.ts";
import { type Call, once, settings } from "./keeper.ts";
import { exit, failure, output, refused, result } from "./marsd.ts";
import * as protocol from "./protocol.ts";
import { reportUnfedPrice, withTestSettings, withUsdm } from "./stage.ts";

const usdmUsdc = 2;
const keeper = chain.address("keeper");
const PEG = '[peg]\ncoin = "USDC"\nmin_trade = "1000USDM"\nmax_trade = "8000USDM"\n';

const wallet = async () => ({
  usdc: await chain.coins(keeper, "uusdc"),
  usdm: await chain.tokens(keeper, protocol.usdm),
});

/** The minter trades until USDM makes up about this percentage of the pool. */
async function tilt(percent: bigint): Promise<void> {
  const [usdm = 0n, usdc = 0n] = (await protocol.pool(usdmUsdc)).reserves.map(BigInt);
  const missing = ((usdm + usdc) * percent) / 100n - usdm;
  const trade = missing > 0n ? ["sell", `${missing}uusdm`] : ["buy", `${-missing}uusdm`];
  await output("tx", "swap", ...trade, "USDC", "--max-impact", "10", "--from", "minter");
}

/** Runs the job, which must make one trade of the maximum size and gain at least what it reports. */
async function trades(why: RegExp): Promise<void> {
  const earlier = await wallet();
  const [done, ...rest] = await once("peg", PEG);
  assert(done && rest.length === 0);
  assert.match(done.why, why);
  const now = await wallet();
  assert(
    BigInt(done.reward) > 0n && now.usdc >= earlier.usdc + BigInt(done.reward),
    `${earlier.usdc} became ${now.usdc}`,
  );
  assert.equal(now.usdm, earlier.usdm, "it keeps no USDM");
}

const unpause = (...switches: unknown[]) =>
  decide(
    "Lift the pauses",
    ...switches.map((one) => ({ contractAddress: protocol.treasury, msg: { unpause: { switch: one } } })),
  );

describe("the keeper's job peg", () => {
  before(async () => {
    await withTestSettings();
    await withUsdm("minter", 100_000_000_000n);
  });

  test("does nothing while USDM costs a dollar", async () => {
    assert.deepEqual(await once("peg", PEG), []);
  });

  test("is off without its section", async () => {
    await tilt(65n);
    assert.deepEqual(await once("peg"), []);
  });

  test("buys cheap USDM and exits in one transaction", async () => {
    const { claimed } = await protocol.solvency();
    await trades(/^8000000000 uusdm cost less in pool 2 than the exit pays$/);
    assert.equal(BigInt((await protocol.solvency()).claimed), BigInt(claimed) + 8_000_000_000n);
  });

  test("wants the margin that the operator sets", async () => {
    assert.deepEqual(await once("peg", `${PEG}margin_bp = 500`), []);
  });

  test("mints and sells above 1.001", async () => {
    await tilt(35n);
    await trades(/^8000000000 uusdm sell for more in pool 2 than they cost to mint$/);
  });

  test("does not try to mint while minting is paused", async () => {
    await output("tx", "treasury", "pause", "USDC", "--from", "guardian");
    assert.deepEqual(await once("peg", PEG), []);
    await unpause({ asset: { native: "uusdc" } });
  });

  test("names a limit that makes no sense", async () => {
    for (const [lines, cause] of [
      ['coin = "USDM"', /peg\.coin is USDM/],
      ['coin = "USDC"\nmax_trade = "10USDC"', /peg\.max_trade is "10USDC"/],
      ['coin = "USDC"\nmax_trade = "10USDM"', /peg\.min_trade is 5000USDM/],
      ['coin = "USDC"\naccept = ["1BTC", "2BTC"]', /peg\.accept has 2BTC/],
    ] as const) {
      const { status, message } = await failure("keeper", "once", "peg", ...settings(`[peg]\n${lines}`));
      assert.equal(status, exit.config);
      assert.match(message, cause);
    }
  });
});

describe("the keeper's job guard", () => {
  const guard = (name: string, price: string) =>
    `[guard]\nkey = "guardian"\n[[asset]]\nname = "${name}"\nmin_sources = 1\nsources = [{ command = ["echo", "${price}"] }]\n`;
  const reasons = async (sections: string) => (await once("guard", sections)).map(({ why }) => why);

  test("pauses minting with an asset whose feeders have been silent for half an hour", async () => {
    await withTestSettings();
    await reportUnfedPrice();
    await moveTo((await chain.now()) + 1_800);
    assert.match(
      String(await reasons(guard("BTC", "60000"))),
      /^MARS: its feeders have been silent for \d+ s$/,
    );
    assert.deepEqual(await reasons(guard("BTC", "60000")), []);
  });

  test("pauses minting with an asset that the oracle overvalues, and with no other", async () => {
    assert.deepEqual(await reasons(guard("BTC", "59000")), [], "within the exit's margin");
    assert.deepEqual(await reasons(guard("BTC", "57000")), [
      "BTC: the oracle says 60000 USD, the keeper's sources 57000",
    ]);
    assert.equal((await refused("tx", "treasury", "mint", "0.001BTC", "--from", "trader")).code, "paused");
  });

  test("would pause all minting and redemption if the oracle undervalued much of the backing", async () => {
    const planned = await result<Call[]>("keeper", "plan", ...settings(guard("USDC", "1.05")));
    assert.deepEqual(
      planned.filter(({ job }) => job === "guard").map(({ why }) => why),
      [
        "USDC: the oracle says 1 USD, the keeper's sources 1.05",
        "minting and then exiting is profitable, because the oracle undervalues USDC",
        "exits can take XMS for a false shortfall, because the oracle undervalues USDC",
        "queued claims can take XMS too cheaply, because the oracle undervalues USDC",
      ],
    );
  });

  test("pauses a coin that came over IBC v2 when its client is frozen", async (t) => {
    const [active, frozen] = [await withIbcV2(chain.rpc, "Active"), await withIbcV2(chain.rpc, "Frozen")];
    for (const node of [active, frozen]) t.after(node.close);
    const asset = { native: `ibc/${"A".repeat(64)}` };
    const template = await output(
      "tx",
      "gov",
      "template",
      "foreign-asset",
      asset.native,
      "--node",
      active.url,
    );
    assert.match(template, /^# 0x2260, over 08-wasm-1369, active\n/);
    await decide(
      "A coin from Ethereum",
      { contractAddress: protocol.oracle, msg: { set_source: { asset, source: { fixed: { price: "1" } } } } },
      {
        contractAddress: protocol.treasury,
        msg: { register_asset: { asset, level: "stable", decimals: 6, cap: "1000000" } },
      },
    );
    const through = (node: string) => reasons(`nodes = ["${node}"]\n[guard]\nkey = "guardian"`);
    assert.deepEqual(await through(active.url), []);
    assert.deepEqual(await through(frozen.url), [
      "0x2260 cannot be sent back: its client 08-wasm-1369 is frozen",
    ]);
  });
});
