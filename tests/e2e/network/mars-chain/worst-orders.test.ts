// ibc-go gives a callback 1,000,000 gas. The most expensive orders must fit.

import assert from "node:assert/strict";
import { type TestContext, test } from "node:test";

import type { ExecuteInstruction } from "@cosmjs/cosmwasm";
import { toBase64, toBech32, toUtf8 } from "@cosmjs/encoding";
import { MsgInstantiateContract } from "cosmjs-types/cosmwasm/wasm/v1/tx";

import * as chain from "../../chain.ts";
import { decide } from "../../dao.ts";
import * as protocol from "../../protocol.ts";
import * as rules from "../../rules.ts";
import { network, until } from "../control.ts";
import { attribute } from "../tools.ts";
import { execute, ONE, remoteUsdm, usdcHere } from "./accounts.ts";
import { doctor } from "./doctor.ts";
import { callbackError, newcomer, newInvoice, relayed, supplyAddsUp, type Visitor } from "./orders.ts";
import * as gov from "./proposals.ts";

const MAX_ASSETS = 20;
const FEEDERS = ["feeder1", "feeder2", "feeder3"] as const;
const BTC = { native: "sats" };
const minter = chain.address("minter");

/** Passes a proposal for all codes. The keeper must be stopped, or the bond would vote against it. */
async function changePins(type: "MsgPinCodes" | "MsgUnpinCodes"): Promise<void> {
  const code_ids = (await chain.reader.getCodes()).map(({ id }) => String(id));
  const id = await gov.submit("expedited", type, {
    "@type": `/cosmwasm.wasm.v1.${type}`,
    authority: gov.authority,
    code_ids,
  });
  await gov.validatorsVote(id, "yes");
  await gov.endsAs(id, "PASSED");
}

/** Creates tokens that belong to the minter. */
async function createTokens(count: number): Promise<protocol.Asset[]> {
  if (count === 0) return [];
  const msg = toUtf8(JSON.stringify({ distribution: [{ address: minter, amount: String(10n ** 15n) }] }));
  const value = MsgInstantiateContract.fromPartial({
    sender: minter,
    codeId: BigInt(chain.contracts.xms.code_id),
    label: "Test",
    msg,
  });
  const messages = Array.from({ length: count }, () => ({ typeUrl: MsgInstantiateContract.typeUrl, value }));
  const { events } = await (await chain.connect("minter")).signAndBroadcast(minter, messages, 3);
  const created = events.filter(({ type }) => type === "instantiate");
  return created.map((event) => ({
    cw20: attribute({ events: [event] }, "instantiate", "_contract_address"),
  }));
}

const setSource = (source: object) => (asset: protocol.Asset) => ({
  contractAddress: protocol.oracle,
  msg: { set_source: { asset, source } },
});

const asMinter = async (calls: ExecuteInstruction[]) =>
  (await chain.connect("minter")).executeMultiple(minter, calls, 3);

// The DAO lends both contracts to the minter, so that their many changes need no votes.
const ownership = (action: string | object) =>
  [protocol.oracle, protocol.treasury].map((contractAddress) => ({
    contractAddress,
    msg: { update_ownership: action },
  }));
const offerTo = (new_owner: string) => ownership({ transfer_ownership: { new_owner } });
const accept = ownership("accept_ownership");

/** Makes the treasury hold as many assets as it can, all priced by feeders. */
async function fillTreasury(): Promise<protocol.Asset[]> {
  const listed = (await protocol.assets()).map(({ asset }) => asset);
  const added = await createTokens(MAX_ASSETS - listed.length);
  const assets = [...listed, ...added];
  const feeders = {
    feeders: FEEDERS.map(chain.address),
    rules: { max_age: 120, deviation: 200, min_fresh: 3 },
  };
  await decide("Lend the contracts", ...offerTo(minter));
  await asMinter([
    ...accept,
    ...assets.filter((asset) => "cw20" in asset).map(setSource({ feeders })),
    ...added.map((asset) => ({
      contractAddress: protocol.treasury,
      msg: { register_asset: { asset, level: "stable", decimals: 6, cap: String(1_000n * ONE) } },
    })),
  ]);
  await reportPrices(assets);
  const [fund, amount] = [{ fund_surplus: {} }, String(ONE)];
  const send = { contract: protocol.treasury, amount, msg: toBase64(toUtf8(JSON.stringify(fund))) };
  await asMinter(
    assets
      .filter((asset) => !protocol.same(asset, BTC))
      .map((asset) =>
        "cw20" in asset
          ? { contractAddress: asset.cw20, msg: { send } }
          : { contractAddress: protocol.treasury, msg: fund, funds: [{ denom: asset.native, amount }] },
      ),
  );
  return assets;
}

async function reportPrices(assets: protocol.Asset[]): Promise<void> {
  const time = await chain.now();
  const reports = assets.map((asset) => ({ asset, time, price: protocol.same(asset, BTC) ? "60000" : "1" }));
  reports.push({ asset: { cw20: protocol.xms }, time, price: "0.25" });
  for (const feeder of FEEDERS) await execute(feeder, protocol.oracle, { feed: { reports } });
}

async function awaitNextEpoch(): Promise<void> {
  const start = (Math.floor((await chain.now()) / rules.epoch) + 1) * rules.epoch;
  await until("the next epoch", 240, async () => (await chain.now()) >= start);
}

/** Sends an order for 20 coins, whose owner has no outbox yet. Returns whether it closed an epoch. */
async function fits(t: TestContext, user: Visitor, denom: string, action: object): Promise<boolean> {
  await reportPrices((await protocol.assets()).map(({ asset }) => asset));
  const owner = toBech32(
    chain.network.bech32_prefix,
    toUtf8(String(await chain.reader.getHeight()).padStart(20)),
  );
  const isPayment = "pay" in action || "buy_and_pay" in action;
  const memo = user.memo({ action, owner, ...(isPayment && { forward: undefined }) });
  const tx = await relayed(await user.order(20n * ONE, denom, memo));
  t.diagnostic(`${Object.keys(action)}: the relay used ${tx.gasUsed} gas, with the client's update`);
  assert.equal(callbackError(tx), "");
  assert.equal(attribute(tx, "ibc_dest_callback", "callback_commit_gas_limit"), "1000000");
  assert.ok(BigInt(attribute(tx, "wasm-mars_gateway_order", "amount")) > 9n * ONE);
  return tx.events.some(({ type }) => type === "wasm-mars_epoch");
}

test("the worst orders fit into a callback: 20 assets, an epoch to close, and a new outbox", async (t) => {
  // The treasury takes only stablecoins as a gift.
  const mint = { min_out: "1", deadline: (await chain.now()) + 600 };
  await asMinter([
    { contractAddress: protocol.treasury, msg: { mint }, funds: [{ denom: BTC.native, amount: "100000" }] },
  ]);
  // It would close the epoch.
  await network("kill", "keeper");
  t.after(() => network("start", "keeper"));
  const user = await newcomer();
  await relayed(await user.order(100n * ONE, "uusdc", user.memo()));
  const assets = await fillTreasury();
  try {
    const [asset, min_out] = [{ native: usdcHere }, "1"];
    const route = [
      { pool: 3, ask: { cw20: protocol.xms } },
      { pool: 1, ask: asset },
    ];
    await awaitNextEpoch();
    await fits(t, user, remoteUsdm, { sell: { route, min_out } });
    await fits(t, user, remoteUsdm, { exit: { asset, min_out } });
    const back = [
      { pool: 1, ask: { cw20: protocol.xms } },
      { pool: 3, ask: { cw20: protocol.usdm } },
    ];
    await fits(t, user, "uusdc", { buy: { route: back, min_out } });
    const { pay } = (await newInvoice((await chain.now()) + 600)).action;
    await fits(t, user, "uusdc", { buy_and_pay: { route: back, ...pay } });
    assert.ok(
      await fits(t, user, "uusdc", (await newInvoice((await chain.now()) + 600)).action),
      "the payment closes an epoch",
    );

    await Promise.all([changePins("MsgUnpinCodes"), awaitNextEpoch()]);
    assert.match(await doctor("pinned codes"), /^problem: .* of treasury is not pinned/);
    assert.ok(
      await fits(t, user, "uusdc", { mint: { min_out } }),
      "the mint closes an epoch, even without pinned code",
    );
    await supplyAddsUp();
  } finally {
    // The keeper does not report prices for the new tokens.
    const fixed = assets.filter((asset) => "cw20" in asset).map(setSource({ fixed: { price: "1" } }));
    await asMinter([...fixed, ...offerTo(protocol.governance)]);
    await Promise.all([decide("Take the contracts back", ...accept), changePins("MsgPinCodes")]);
  }
});
