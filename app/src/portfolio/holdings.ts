// What an account has in each contract, and what needs its attention.

import { type Asset, type AssetAmount, mapQuery, type Network } from "mars-sdk";
import type { DateResponse, LoanResponse } from "mars-sdk/schema/fixed-income";
import type { StakerResponse } from "mars-sdk/schema/staking";
import type { AccountResponse as Vesting } from "mars-sdk/schema/vesting";
import { share } from "../actions/raise";
import { t } from "../i18n";
import { max } from "../money/amount";
import { labelOf, localOf, sendLink } from "../money/located";
import { formatDate, formatTime } from "../money/time";

export type Holding = {
  name: string;
  /** The page where it can be used. */
  href: string;
  /** Negative for a debt. */
  amounts: AssetAmount[];
  /** What the account could do now. */
  attention?: string | false;
};

export const some = (asset: Asset, amount: bigint | string): AssetAmount[] =>
  BigInt(amount) === 0n ? [] : [{ asset, amount: BigInt(amount) }];

/** A balance on this chain or another. It is valued as the asset here. */
export const spendable = ({ asset, amount }: AssetAmount): Holding => ({
  name: labelOf(asset),
  href: sendLink(asset),
  amounts: some(localOf(asset), amount),
});

export function staked(xms: Asset, { stake, owed, unbonding }: StakerResponse, now: number): Holding[] {
  const href = "/stake";
  return [
    { name: t("Staked"), href, amounts: some(xms, stake) },
    { name: t("Staking rewards"), href, amounts: some(xms, owed) },
    ...unbonding.map(({ amount, release }) => ({
      name: t("Unstaking until {time}", { time: formatTime(release, now) }),
      href,
      amounts: some(xms, amount),
      attention: release <= now && t("Unstaked XMS is ready to withdraw."),
    })),
  ];
}

export const vesting = (xms: Asset, { claimable, locked }: Vesting): Holding[] => [
  {
    name: t("Released"),
    href: "/vesting",
    amounts: some(xms, claimable),
    attention: t("Released XMS is ready to claim."),
  },
  { name: t("Not released yet"), href: "/vesting", amounts: some(xms, locked) },
];

export type Lent = {
  date: DateResponse;
  notes: bigint;
  units: bigint;
  received: bigint;
  /** Of insolvent loans. */
  warning?: string | undefined;
  /** The debt of this maturity that neither collateral nor the loss reserve would pay. */
  uncovered?: bigint | undefined;
};

/** What is left of an account's lending in one maturity, in uusdm, after foreclosures and bad debt. */
export function lendingOf({ date: market, notes, units, received, uncovered = 0n }: Lent, now: number) {
  const [issued, paid, debt] = [BigInt(market.issued), BigInt(market.paid), BigInt(market.debt) - uncovered];
  const ofPool = (amount: string) => share(BigInt(amount), units, BigInt(market.units));
  /** What the account would get if borrowers had paid `total`. */
  const after = (total: bigint) =>
    ofPool(market.cash) + max(0n, share(notes + ofPool(market.notes), total, issued) - received);
  const left = after(paid + debt);
  const lent = max(0n, share(notes, paid + debt, issued) - received);
  const collectable = now < market.date ? 0n : after(paid);
  return { lent, provided: left - lent, collectable, awaited: left - collectable };
}

export function lent(usdm: Asset, position: Lent, now: number): Holding[] {
  const { lent, provided, collectable } = lendingOf(position, now);
  const date = formatDate(position.date.date, now);
  const common = {
    href: "/notes",
    attention: position.warning
      ? `${date}: ${position.warning}`
      : collectable > 0n && t("Your notes due {date} have matured.", { date }),
  };
  return [
    { ...common, name: t("Lent until {date}", { date }), amounts: some(usdm, lent) },
    { ...common, name: t("Provided for loans until {date}", { date }), amounts: some(usdm, provided) },
  ];
}

/** The collateral that an account can claim. The contract counts only its notes, and not those of its pool share. */
export const foreclosedFor = (network: Network, { date: market, units }: Lent, address: string) =>
  mapQuery(
    network.query("fixed-income", { foreclosed: { date: market.date, address } }),
    ({ foreclosed }) => {
      const pooled = share(BigInt(market.notes), units, BigInt(market.units));
      return foreclosed.flatMap(({ asset, amount, claimable }) =>
        some(
          network.assetOf(asset),
          BigInt(claimable) + share(BigInt(amount), pooled, BigInt(market.issued)),
        ),
      );
    },
  );

export const foreclosed = (share: AssetAmount): Holding => ({
  name: t("Foreclosed collateral"),
  href: "/notes",
  amounts: [share],
  attention: t("Foreclosed collateral is ready to collect."),
});

export function borrowed(
  network: Network,
  maturity: number,
  { asset, loan, due }: LoanResponse,
  now: number,
): Holding[] {
  const collateral = network.assetOf(asset);
  const { symbol } = collateral;
  const date = formatDate(maturity, now);
  const href = "/notes";
  return [
    {
      name: t("{symbol} locked for {date}", { symbol, date }),
      href,
      amounts: some(collateral, loan.collateral),
    },
    {
      name: t("Owed on {date} against {symbol}", { date, symbol }),
      href,
      amounts: some(network.asset("USDM"), -BigInt(due)),
    },
  ];
}
