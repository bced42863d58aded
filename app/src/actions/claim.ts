// The terms of collecting what an account is owed.

import type { AssetAmount, Network } from "mars-sdk";
import { t } from "../i18n";
import type { Fact, Terms } from "./exchange";
import { formatAmount } from "./preview";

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

/** Rewards for liquidity and trades, which come in sixty parts. The first gets what rounding leaves. */
export function rewardClaim(network: Network, amount: bigint): Terms {
  const later = (amount / 60n) * 59n;
  const xms = (amount: bigint) => formatAmount({ asset: network.asset("XMS"), amount });
  return xmsClaim(network, amount, { name: t("Paid now"), value: xms(amount - later) }, vests(xms(later)));
}
