// Three people deposit twice what genesis accepts, and a crowd buys XMS. Everybody gets exactly their share.

import assert from "node:assert/strict";
import { createHash } from "node:crypto";
import { before, describe, test } from "node:test";

import { DirectSecp256k1Wallet } from "@cosmjs/proto-signing";

import * as chain from "./chain.ts";
import { moveTo } from "./clock.ts";
import { due } from "./keeper.ts";
import { output, refused, result } from "./marsd.ts";
import * as protocol from "./protocol.ts";
import { withOpenLaunch } from "./stage.ts";

const { genesis, sale, vesting } = chain.contracts;
const million = 1_000_000_000_000n;

interface Event {
  status: string;
  end: number;
  deposits: string;
  weights: string;
  launched: { accepted: string; usdm: string; bonus: string } | null;
  outcome: { accepted: string; sold: string; bonus: string } | null;
}

const event = (contract: string): Promise<Event> => chain.reader.queryContractSmart(contract, { event: {} });

/** What an account has of everything that a claim pays. */
async function owned(holder: string) {
  const account = await chain.reader.queryContractSmart(vesting.address, { account: { address: holder } });
  return {
    uusdc: await chain.coins(holder, "uusdc"),
    usdm: await chain.tokens(holder, protocol.usdm),
    xms: await chain.tokens(holder, protocol.xms),
    vesting: BigInt(account.claimable) + BigInt(account.locked),
  };
}

/** Runs `act`, and returns what `holder` got by it. */
async function gained(holder: string, act: () => Promise<unknown>) {
  const before = await owned(holder);
  await act();
  const now = await owned(holder);
  return {
    uusdc: now.uusdc - before.uusdc,
    usdm: now.usdm - before.usdm,
    xms: now.xms - before.xms,
    vesting: now.vesting - before.vesting,
  };
}

/** Lets 100 new accounts buy for 1 USDC each, so that the buyers fill more than one page of a query. */
async function crowdBuys(): Promise<void> {
  const buyers = await Promise.all(
    Array.from({ length: 100 }, async (_, index) => {
      const key = createHash("sha256").update(`buyer ${index}`).digest();
      const wallet = await DirectSecp256k1Wallet.fromKey(key, chain.network.bech32_prefix);
      return { wallet, address: (await wallet.getAccounts())[0]?.address ?? "" };
    }),
  );
  const payment = { denom: "uusdc", amount: "1000000" };
  await chain.fund(
    buyers.map(({ address }) => address),
    [{ denom: chain.feeDenom, amount: "100000" }, payment],
  );
  const fee = { amount: [{ denom: chain.feeDenom, amount: "10000" }], gas: "300000" };
  // Signing for all at once would block a busy machine until the node closes its idle connections.
  while (buyers.length > 0) {
    await Promise.all(
      buyers.splice(0, 10).map(async ({ wallet, address }) => {
        const client = await chain.connectWith(wallet);
        await client.execute(address, sale.address, { buy: {} }, fee, "", [payment]);
        client.disconnect();
      }),
    );
  }
}

const deposits = { minter: million, trader: (million * 6n) / 10n, staker: (million * 4n) / 10n } as const;

describe("the launch", () => {
  before(async () => {
    await withOpenLaunch();
    await output("tx", "sale", "buy", "50000USDC", "--from", "trader");
    await output("tx", "sale", "buy", "29900USDC", "--from", "minter");
    await crowdBuys();
    await output("tx", "genesis", "deposit", "1000000USDC", "--from", "minter");
    await output("tx", "genesis", "deposit", "600000USDC", "--from", "trader");
    const client = await chain.connect("staker");
    const funds = [{ denom: "uusdc", amount: String(deposits.staker) }];
    await client.execute(
      chain.address("staker"),
      genesis.address,
      { deposit: {} },
      chain.gasFactor,
      "",
      funds,
    );
    client.disconnect();
  });

  test("nobody can launch before the end, or claim before the launch", async () => {
    assert.equal((await refused("tx", "genesis", "launch", "--from", "keeper")).code, "window");
    assert.equal((await refused("tx", "genesis", "claim", "--from", "minter")).code, "wrong_status");
  });

  test("anyone launches after the end: half of the deposits become USDM", async () => {
    const { end, deposits } = await event(genesis.address);
    assert.equal(BigInt(deposits), 2n * million);
    await moveTo(end);
    const supply = BigInt((await protocol.solvency()).usdm_supply);
    assert.deepEqual(await due("launch"), ["genesis can launch", "the sale is over"]);
    await output("tx", "genesis", "launch", "--from", "keeper");
    const { status, launched } = await event(genesis.address);
    assert.deepEqual(
      [status, launched?.accepted, launched?.usdm],
      ["closed", String(million), String(million)],
    );
    assert.equal(BigInt((await protocol.solvency()).usdm_supply), supply + million);
  });

  for (const role of ["minter", "trader", "staker"] as const) {
    test(`${role} gets half of the deposit back, as much USDM, and a share of the bonus`, async () => {
      const holder = chain.address(role);
      const { weights, launched } = await event(genesis.address);
      const { weight } = await chain.reader.queryContractSmart(genesis.address, {
        account: { address: holder },
      });
      const bonus = (BigInt(launched?.bonus ?? "") * BigInt(weight)) / BigInt(weights);
      const got = await gained(holder, () => output("tx", "genesis", "claim", "--from", role));
      const half = deposits[role] / 2n;
      assert.deepEqual(got, { uusdc: half, usdm: half, xms: 0n, vesting: bonus });
      assert.equal((await refused("tx", "genesis", "claim", "--from", role)).code, "claimed");
    });
  }

  test("the sale has ended too, and pays its buyers XMS that vests", async () => {
    assert.equal((await refused("tx", "sale", "buy", "10USDC", "--from", "trader")).code, "window");
    await output("tx", "sale", "finish", "--from", "keeper");
    const { outcome } = await event(sale.address);
    // 80,000 USDC at 0.2, and a tenth on top.
    assert.deepEqual([outcome?.sold, outcome?.bonus], ["400000000000", "40000000000"]);
    const got = await gained(chain.address("trader"), () =>
      output("tx", "sale", "claim", "--from", "trader"),
    );
    assert.deepEqual(got, { uusdc: 0n, usdm: 0n, xms: 0n, vesting: 275_000_000_000n });
  });

  test("marsd: an account shows the XMS that vests", async () => {
    const { vesting } = await result<{ vesting: { locked: string } }>("query", "account", "trader");
    assert(BigInt(vesting.locked) > 250_000_000_000n, vesting.locked);
    assert.match(await output("query", "account", "trader"), /vesting +[\d,.]+ XMS +still vesting/);
  });

  test("marsd: checks the invariants of the sale over all buyers", async () => {
    const { invariants } = await result<protocol.Invariants>("query", "sale", "invariants");
    assert.deepEqual(
      invariants.slice(0, 2).map(({ left, relation, right }) => [left, relation, right]),
      [
        ["80000000000", "=", "80000000000"],
        ["80000000000", "<=", "80000000000"],
      ],
    );
  });

  test("all invariants hold", async () => {
    assert.deepEqual(await protocol.brokenInvariants(), []);
  });
});
