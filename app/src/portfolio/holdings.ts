// What an account has in each contract, and what needs its attention.

import type { Asset, AssetAmount, Network } from "mars-sdk";
import type { DateResponse, LoanResponse } from "mars-sdk/schema/fixed-income";
import type { StakerResponse } from "mars-sdk/schema/staking";
import type { AccountResponse as Vesting } from "mars-sdk/schema/vesting";
import type { Priced } from "../actions/loan-health";
import { dollars, salePrice } from "../actions/loan-health";
import { share } from "../actions/raise";
import { t } from "../i18n";
import { max } from "../money/amount";
import { formatDate, formatTime } from "../money/time";

export type Holding = {
  name: string;
  /** The page where it can be used. */
  href: string;
  /** Negative for a debt. */
  amounts: AssetAmount[];
  /** What the account could do now. If it is `urgent`, waiting can cost money. */
  attention?: string | false;
  urgent?: boolean;
};

/** A loan needs attention this many seconds before its date, or this many percent above its liquidation price. */
const DUE_SOON = 7 * 86_400;
const MARGIN = 20n;

export const some = (asset: Asset, amount: bigint | string): AssetAmount[] =>
  BigInt(amount) === 0n ? [] : [{ asset, amount: BigInt(amount) }];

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

type Lent = { date: DateResponse; notes: bigint; units: bigint; received: bigint };

/** Notes count as what they still pay at their date, after the losses so far. */
export function lent(usdm: Asset, { date: market, notes, units, received }: Lent, now: number): Holding[] {
  const paid = (face: bigint) => share(face, BigInt(market.payout), 10_000n);
  const pool = BigInt(market.cash) + paid(BigInt(market.notes));
  const date = formatDate(market.date, now);
  const common = {
    href: "/notes",
    attention: now >= market.date && t("Your notes due {date} have matured.", { date }),
  };
  return [
    {
      ...common,
      name: t("Lent until {date}", { date }),
      amounts: some(usdm, max(0n, paid(notes) - received)),
    },
    {
      ...common,
      name: t("Provided for loans until {date}", { date }),
      amounts: some(usdm, share(pool, units, BigInt(market.units))),
    },
  ];
}

/** `priced` is undefined if the collateral has no current price. */
export function borrowed(
  network: Network,
  maturity: number,
  { asset, loan, due }: LoanResponse,
  priced: Priced | undefined,
  now: number,
): Holding[] {
  const collateral = network.assetOf(asset);
  const { symbol } = collateral;
  const date = formatDate(maturity, now);
  const sale = priced ? salePrice(priced, loan) : 0n;
  const close = priced !== undefined && priced.price * 100n < sale * (100n + MARGIN);
  const common = { href: "/notes", urgent: true };
  return [
    {
      ...common,
      name: t("{symbol} locked for {date}", { symbol, date }),
      amounts: some(collateral, loan.collateral),
      attention:
        close &&
        t("Your {symbol} can be liquidated below {price}. Add collateral, or repay.", {
          symbol,
          price: dollars(sale),
        }),
    },
    {
      ...common,
      name: t("Owed on {date} against {symbol}", { date, symbol }),
      amounts: some(network.asset("USDM"), -BigInt(now < maturity ? loan.debt : due)),
      attention:
        now > maturity - DUE_SOON &&
        t("Your loan is due on {date}. Repay it, or roll it over to a later maturity.", { date }),
    },
  ];
}
