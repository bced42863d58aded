// Queries to the protocol's contracts, never through `marsd`.

import assert from "node:assert/strict";

import { type AssetId, contractQuery, parseUnits } from "mars-sdk";
import type { InvariantsResponse, SolvencyResponse } from "mars-sdk/schema/treasury";

import * as chain from "./chain.ts";

export const usdm = chain.contracts.usdm.address;
export const xms = chain.contracts.xms.address;
export const oracle = chain.contracts.oracle.address;
export const treasury = chain.contracts.treasury.address;
export const swap = chain.contracts.swap.address;
export const staking = chain.contracts.staking.address;
export const collector = chain.contracts.collector.address;
export const governance = chain.contracts.governance.address;
export const membership = chain.contracts.membership.address;

export type Asset = AssetId;
export type Solvency = SolvencyResponse;
export type Invariants = InvariantsResponse;

/** Converts a decimal with up to 18 places to units of 10^-18. */
export const atomics = (decimal: string): bigint => parseUnits(decimal, 18);

const { mars } = chain;
const { network } = mars;

export const solvency = () => mars.query(network.query("treasury", { solvency: {} }));
export const epoch = () => mars.query(network.query("treasury", { epoch: {} }));
export const config = () => mars.query(network.query("treasury", { config: {} }));
export const simulateMint = (asset: Asset, amount: bigint) =>
  mars.query(network.query("treasury", { simulate_mint: { asset, amount: String(amount) } }));
export const simulateRedeem = (amount: bigint) =>
  mars.query(network.query("treasury", { simulate_redeem: { usdm: String(amount) } }));
export const pool = (pool: number) => mars.query(network.query("swap", { pool: { pool } }));

/** The treasury's position in a pool. */
export async function position(pool: number) {
  const { positions } = await mars.query(network.query("treasury", { positions: {} }));
  const found = positions.find(({ position }) => position.pool === pool);
  assert(found, `the treasury has no position in pool ${pool}`);
  return found.position;
}

export const same = (one: Asset, other: Asset) => JSON.stringify(one) === JSON.stringify(other);

/** All registered assets of the treasury, with the amounts in its ledger. */
export const assets = async () => (await mars.query(network.query("treasury", { assets: {} }))).assets;

/** The amount of an asset in the treasury's ledger, in base units. */
export async function held(asset: Asset): Promise<bigint> {
  const entry = (await assets()).find((entry) => same(entry.asset, asset));
  assert(entry, `${JSON.stringify(asset)} is not registered with the treasury`);
  return BigInt(entry.held);
}

/** The time at which the guardian's pause of minting ends. */
export async function mintPausedUntil(): Promise<string> {
  const { pauses } = await mars.query(network.query("treasury", { pauses: {} }));
  const pause = pauses.find((entry) => entry.switch === "mint")?.state.pause;
  assert(pause, "minting is paused");
  return String(pause.until);
}

export const price = (asset: Asset) => mars.query(network.query("oracle", { price: { asset } }));

/** The price of XMS for redemptions. */
export async function redemptionPrice(): Promise<string> {
  const { market } = await mars.query(network.query("oracle", { market: { asset: { cw20: xms } } }));
  assert(market, "XMS has a market");
  return Number(market.twap_24h) > Number(market.redeem) ? market.twap_24h : market.redeem;
}

/** The violated invariants of all contracts. */
export async function brokenInvariants(): Promise<unknown[]> {
  const answers = await Promise.all(
    Object.values(chain.contracts).map(({ address: contract }) =>
      mars.query(contractQuery<Invariants>(contract, { invariants: {} })),
    ),
  );
  return answers.flatMap(({ invariants }) => invariants).filter(({ holds }) => !holds);
}

/** Everything that a rejected call must not change: the balances of `holder` (except fees) and the treasury's ledgers. */
export async function books(holder: string) {
  const { reserve, usdm_supply, minted, redeemed, fees_captured } = await solvency();
  const denoms = ["uusdc", "ubusd", "sats"];
  return {
    holder: {
      coins: await Promise.all(denoms.map((denom) => chain.coins(holder, denom))),
      usdm: await chain.tokens(holder, usdm),
      xms: await chain.tokens(holder, xms),
    },
    treasury: { reserve, usdm_supply, minted, redeemed, fees_captured },
    held: (await assets()).map(({ asset, held }) => ({ asset, held })),
  };
}
