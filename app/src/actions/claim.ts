// The terms of collecting what an account is owed.

import type { AssetAmount, Network } from "mars-sdk";
import { t } from "../i18n";
import type { Fact, Terms } from "./exchange";

export const claimTerms = (gets: AssetAmount[], ...facts: Fact[]): Terms => ({
  pays: [],
  gets,
  facts,
  accrues: true,
});

export const xmsClaim = (network: Network, amount: bigint | string, ...facts: Fact[]): Terms =>
  claimTerms([{ asset: network.asset("XMS"), amount: BigInt(amount) }], ...facts);

/** For a claim of which `part` goes into vesting. */
export const vests = (part: string): Fact => ({ name: t("Released over time"), value: part });

/** Rewards for liquidity and trades. */
export const rewardClaim = (network: Network, amount: bigint): Terms =>
  xmsClaim(network, amount, vests(t("All but one sixtieth")));
