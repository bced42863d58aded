// Astroport's real pair trades USDM, both as a coin and as a cw20 token.

import assert from "node:assert/strict";
import { test } from "node:test";

import { encodeMessage } from "mars-sdk/wire";

import * as chain from "./chain.ts";
import { code, execute, founder, give, instantiate, query } from "./peers.ts";
import * as protocol from "./protocol.ts";

const DEPTH = "10000000000";
const TRADE = "100000000";
/** What the trade buys from a constant product at this depth, after a fee of 0.3%. */
const BOUGHT = 98_712_871n;
const terms = { max_spread: "0.02" };

const coin = (denom: string) => ({ native_token: { denom } });
const pairCode = await code("astroport_pair");
const tokenCode = chain.contracts.usdm.code_id;
const factory = await instantiate(await code("astroport_factory"), {
  pair_configs: [
    {
      code_id: pairCode,
      pair_type: { xyk: {} },
      total_fee_bps: 30,
      maker_fee_bps: 0,
      is_disabled: false,
      is_generator_disabled: false,
    },
  ],
  token_code_id: tokenCode,
  whitelist_code_id: tokenCode,
  owner: founder,
  coin_registry_address: founder,
});

/**
 * The pair's LP token needs a token factory, which our chains lack. So this writes the state that instantiation would,
 * and the pair gets its reserves by transfer. The founder is left with the USDM for that, as coins.
 */
async function createPair(usdm: object): Promise<string> {
  const pair = await instantiate(tokenCode, { name: "Pair", symbol: "PAIR", minter: founder });
  const config = {
    pair_info: {
      asset_infos: [usdm, coin("uusdc")],
      contract_addr: pair,
      liquidity_token: "share",
      pair_type: { xyk: {} },
    },
    factory_addr: factory,
    block_time_last: 0,
    price0_cumulative_last: "0",
    price1_cumulative_last: "0",
    track_asset_balances: false,
  };
  await chain.mars.rpc.call("dev_setContractState", [
    pair,
    Buffer.from("config").toString("hex"),
    encodeMessage(config),
  ]);
  await chain.mars.rpc.call("dev_setContractCode", [pair, pairCode]);
  const usdc = [{ denom: "uusdc", amount: DEPTH }];
  const order = { action: { mint: { min_out: DEPTH } }, deadline: (await chain.now()) + 600, owner: founder };
  await execute(chain.mars.network.address("gateway"), { order }, usdc);
  await give(pair, usdc);
  return pair;
}

const swap = (pair: string, denom: string, amount: string) =>
  execute(pair, { swap: { offer_asset: { info: coin(denom), amount }, ...terms } }, [{ denom, amount }]);

/** Buys USDM, and sells it back for what the pair has quoted. */
async function roundTrip(
  pair: string,
  info: object,
  held: () => Promise<bigint>,
  sell: (amount: string) => Promise<unknown>,
) {
  const usdm = await held();
  await swap(pair, "uusdc", TRADE);
  assert.equal(await held(), usdm + BOUGHT);

  const { return_amount } = await query(pair, { simulation: { offer_asset: { info, amount: `${BOUGHT}` } } });
  const usdc = await chain.coins(founder, "uusdc");
  await sell(`${BOUGHT}`);
  assert.deepEqual([await held(), await chain.coins(founder, "uusdc")], [usdm, usdc + BigInt(return_amount)]);
  assert.deepEqual(await protocol.brokenInvariants(), []);
}

test("a pair trades USDM as a coin", async () => {
  const pair = await createPair(coin("uusdm"));
  await give(pair, [{ denom: "uusdm", amount: DEPTH }]);
  await roundTrip(
    pair,
    coin("uusdm"),
    () => chain.coins(founder, "uusdm"),
    (amount) => swap(pair, "uusdm", amount),
  );
});

test("a pair trades USDM as a token, and nobody can turn its reserve into coins", async () => {
  const info = { token: { contract_addr: protocol.usdm } };
  const pair = await createPair(info);
  await execute(protocol.usdm, { transfer: { recipient: pair, amount: DEPTH } }, [
    { denom: "uusdm", amount: DEPTH },
  ]);
  await execute(protocol.usdm, { top_up: { account: pair } });
  await roundTrip(
    pair,
    info,
    () => chain.tokens(founder, protocol.usdm),
    (amount) =>
      execute(protocol.usdm, { send: { contract: pair, amount, msg: encodeMessage({ swap: terms }) } }),
  );
});
