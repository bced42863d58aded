// Loans in USDM against collateral.

import { type AssetAmount, mapQuery, type Network, pay, type Query } from "mars-sdk";
import type {
  DateResponse,
  ExecuteMsg,
  LoanResponse,
  RepayReceipt,
  RollReceipt,
  Size,
} from "mars-sdk/schema/fixed-income";
import { t } from "../i18n";
import { CENT, max, min, percent, roundUp } from "../money/amount";
import { formatTime } from "../money/time";
import type { Outcome, Preview } from "./exchange";
import { type Exchange, preview } from "./exchange";
import { type Collateral, healthWarning, loanFacts, withLateFee } from "./loan-health";
import { aprOf, borrowApr, discounted, earlySaving } from "./note-pool";
import { tolerated } from "./notes";
import { usdm } from "./preview";
import { impactWarning, joinWarnings, rateWarning } from "./price-limits";
import { share } from "./raise";

const BPS = 10_000n;
/** A repayment allows for the interest and late fees of this many seconds. */
const SIGNING_TIME = 3_600;
/** More than repaying a loan and withdrawing its collateral needs. */
export const REPAY_GAS = 1_500_000;

type Terms = {
  date: number;
  /** The market's `borrow_rate`. */
  rate: string;
  now: number;
  borrower: string;
  /** Part of the maximum debt to borrow, in bp. Links the two amounts. */
  share: bigint;
  /** The market's `min_debt`. */
  minimum: string;
};

const borrowCalls =
  (network: Network, locked: AssetAmount, terms: { date: number; notes: string; min_out: string }) =>
  (deadline: number) => {
    const hook = { borrow: { ...terms, deadline } };
    const direct: ExecuteMsg = { borrow: { ...hook.borrow, asset: locked.asset.id } };
    return [pay(network.address("fixed-income"), locked, direct, hook)];
  };

/** Borrows USDM. */
export function borrow(
  network: Network,
  all: Collateral[],
  { date, rate, now, borrower, share: chosen, minimum }: Terms,
): Exchange {
  const get = network.asset("USDM");
  const part = ({ terms }: Collateral) => (BigInt(terms.factor) * chosen) / BPS;
  return {
    verb: t("Borrow"),
    fixedTolerance: true,
    payLabel: t("You lock"),
    pays: all.map(({ asset }) => asset),
    gets: [get],
    exactOut: true,
    previews({ side, amount, pay: asset }) {
      const priced = all.find((each) => each.asset.key === asset.key);
      const price = priced?.prices.get(asset.key)?.low;
      if (priced === undefined || !price) return [];
      const unit = 10n ** BigInt(asset.decimals) * 10n ** 12n * BPS;
      const collateral = side === "pay" ? amount : (amount * unit) / (price * part(priced)) + 1n;
      const wanted = side === "get" ? amount : (amount * price * part(priced)) / unit;
      const question = network.query("fixed-income", {
        simulate_borrow: {
          date,
          asset: asset.id,
          borrower,
          collateral: collateral.toString(),
          size: { usdm: wanted.toString() },
        },
      });
      return [
        preview(
          question,
          ({ notes, usdm: out, yearly, loan }) => {
            const interest = BigInt(notes) - BigInt(out);
            const least = BigInt(out) - tolerated(interest);
            const terms = { date, notes, min_out: least.toString() };
            return {
              pays: [{ asset, amount: collateral }],
              gets: [{ asset: get, amount: BigInt(out) }],
              facts: [
                {
                  name: t("You owe on {time}", { time: formatTime(date, now) }),
                  value: usdm.debt(loan.debt),
                },
                {
                  name: t("Interest"),
                  value: t("{amount}, {percent} a year", {
                    amount: usdm.debt(interest),
                    percent: percent(BigInt(yearly)),
                  }),
                },
                ...loanFacts(priced, loan, collateral, BigInt(notes)),
              ],
              quoted: [interest],
              warning: joinWarnings(
                impactWarning(discounted(BigInt(notes), rate, date - now), BigInt(out)) ??
                  rateWarning(borrowApr(rate, date - now), BigInt(yearly)),
                healthWarning(priced, loan),
              ),
              calls: borrowCalls(network, { asset, amount: collateral }, terms),
            };
          },
          t("Borrow at least {amount}.", {
            amount: usdm.debt(discounted(BigInt(minimum), rate, date - now)),
          }),
        ),
      ];
    },
  };
}

type Key = { date: number; borrower: string };

/** While notes do not trade, repaying early costs their face value. That is never a reason to stop a borrower. */
function lostInterest(notes: bigint, market: DateResponse, now: number): Outcome["warning"] {
  const saving = earlySaving(market, notes, now);
  // On its last day, a market closes for good.
  if (saving === 0n || market.closed?.code === "date_closed") return undefined;
  return {
    text: t(
      "This market is closed, so repaying early saves no interest. While it is open, you would save up to {amount}.",
      { amount: usdm.balance(saving) },
    ),
    severe: false,
  };
}

/** The amount to enter for the whole loan, or else the USDM that the borrower `lacks` for it. */
type Payoff = { start?: bigint; lacks?: bigint };

/**
 * Repays a part of a loan, or all of it and then withdraws the collateral. No loss limit applies. The contract retires
 * exactly the notes that are signed for, and returns the USDM that they do not cost. `spendable` is the borrower's
 * USDM after the network fee.
 */
export function repay(
  network: Network,
  priced: Collateral,
  owed: LoanResponse,
  market: DateResponse,
  now: number,
  spendable: bigint,
): Exchange & { payoff: Query<Payoff> } {
  const { asset, borrower, late_after } = owed;
  const { date, closed, lend_rate } = market;
  // Early repayment buys notes from the pool.
  const trades = now < date && !closed;
  const get = network.asset("USDM");
  const simulate = (size: Size) =>
    network.query("fixed-income", { simulate_repay: { date, asset, borrower, size } });
  /** What the cost grows by with time alone: less interest is saved, or late fees accrue. */
  const accrual = (notes: bigint, cost: bigint) =>
    cost < notes
      ? share(notes - cost, BigInt(SIGNING_TIME), BigInt(Math.max(SIGNING_TIME, Math.floor(date - now)))) + 1n
      : late_after == null || now + SIGNING_TIME < late_after
        ? 0n
        : (notes * BigInt(market.terms.late) * BigInt(SIGNING_TIME)) / (BPS * 86_400n) + 1n;
  const marginOf = (notes: bigint, cost: bigint) => max(accrual(notes, cost), tolerated(notes - cost));
  const debt = BigInt(owed.loan.debt);
  const most = roundUp(BigInt(owed.due), CENT);
  const all = simulate({ notes: owed.loan.debt });

  const outcome = (amount: bigint, receipt: RepayReceipt): Outcome => {
    const [notes, cost] = [BigInt(receipt.notes), BigInt(receipt.cost)];
    const whole = receipt.loan.debt === "0";
    const margin = marginOf(notes, cost);
    const repaid = whole ? notes : notes - margin;
    const expected = share(cost, repaid, notes);
    const offer = whole ? min(cost + margin, max(amount, cost + accrual(notes, cost))) : amount;
    const sent = whole && cost <= spendable ? min(offer, spendable) : offer;
    const collateral = { asset: network.assetOf(asset), amount: BigInt(receipt.loan.collateral) };
    const left = { ...receipt.loan, debt: String(BigInt(receipt.loan.debt) + notes - repaid) };
    const take = { date, asset, amount: receipt.loan.collateral };
    const takes = whole && collateral.amount > 0n;
    const loss = trades
      ? impactWarning(cost, discounted(notes, lend_rate, date - now))
      : lostInterest(notes, market, now);
    return {
      pays: [{ asset: get, amount: expected }],
      gets: takes ? [collateral] : [],
      quoted: [repaid],
      facts: [
        { name: t("Debt repaid"), value: usdm.payment(repaid) },
        ...(expected < repaid ? [{ name: t("Interest saved"), value: usdm.payment(repaid - expected) }] : []),
        ...(expected > repaid ? [{ name: t("Late fee"), value: usdm.payment(expected - repaid) }] : []),
        { name: t("You still owe"), value: usdm.debt(withLateFee(owed, left)) },
        ...loanFacts(priced, left, 0n, -repaid),
        ...(sent > expected ? [{ name: t("Maximum cost"), value: usdm.payment(sent) }] : []),
      ],
      warning: joinWarnings(loss && { ...loss, severe: false }, healthWarning(priced, left)),
      label: whole
        ? t("Repay all for {amount}", { amount: usdm.payment(cost) })
        : t("Repay {amount}", { amount: usdm.payment(amount) }),
      calls: (deadline) => [
        pay(
          network.address("fixed-income"),
          { asset: get, amount: sent },
          { repay: { date, asset, borrower, notes: repaid.toString(), deadline } },
        ),
        ...(takes ? [network.call("fixed-income", { take })] : []),
      ],
    };
  };

  return {
    verb: t("Repay"),
    payLabel: t("You repay with"),
    fixedTolerance: true,
    most,
    gas: REPAY_GAS,
    payoff: mapQuery(all, ({ receipt }): Payoff => {
      const cost = BigInt(receipt?.cost ?? owed.due);
      const margin = marginOf(debt, cost);
      // One margin is for the time that it takes to get the USDM.
      return cost <= spendable
        ? { start: min(roundUp(cost + margin, CENT), most, spendable) }
        : { lacks: cost + 2n * margin - spendable };
    }),
    pays: [get],
    gets: [],
    previews: ({ amount }) => [
      preview(
        simulate({ usdm: amount.toString() }),
        (receipt) => outcome(amount, receipt),
        t("Repay the whole loan, or leave a debt of at least {amount}.", {
          amount: usdm.debt(market.terms.min_debt),
        }),
      ),
      // The cost may have grown since it was shown. Whoever entered it still means the whole loan.
      mapQuery(all, ({ receipt }): Preview => {
        if (!receipt) return {};
        const cost = BigInt(receipt.cost);
        const isNear = cost - amount <= accrual(debt, cost) + CENT;
        return isNear && cost <= spendable ? { outcome: outcome(amount, receipt) } : {};
      }),
    ],
  };
}

/** Moving a loan trades with the pools of both dates: compares the new debt with the old one, today. */
export function rollWarning(
  { loan, due }: LoanResponse,
  from: DateResponse,
  to: DateResponse,
  receipt: RollReceipt,
  now: number,
) {
  const [notes, yields] = [BigInt(receipt.notes), BigInt(receipt.usdm)];
  const trades = now < from.date && !from.closed;
  const before = trades ? discounted(BigInt(loan.debt), from.lend_rate, from.date - now) : BigInt(due);
  return joinWarnings(
    impactWarning(discounted(notes, to.borrow_rate, to.date - now), before) ??
      rateWarning(borrowApr(to.borrow_rate, to.date - now), aprOf(yields, notes, to.date - now)),
    trades ? undefined : lostInterest(BigInt(loan.debt), from, now),
  );
}

/** Moves a loan to the maturity `to`, where it joins any loan against the same asset. */
export function extend(
  network: Network,
  priced: Collateral,
  owed: LoanResponse,
  from: DateResponse,
  to: DateResponse,
  now: number,
): Query<Preview> {
  const move = { from: from.date, to: to.date, asset: owed.asset };
  const simulate_roll = { ...move, borrower: owed.borrower, size: { usdm: "0" } };
  return preview(network.query("fixed-income", { simulate_roll }), (receipt) => {
    const margin = tolerated(BigInt(receipt.notes) - BigInt(receipt.usdm));
    const [notes, debt] = [BigInt(receipt.notes) + margin, BigInt(receipt.loan.debt) + margin];
    const after = { ...receipt.loan, debt: String(debt) };
    return {
      pays: [],
      gets: [],
      quoted: [notes],
      facts: [
        { name: t("You owe on {time}", { time: formatTime(to.date, now) }), value: usdm.debt(debt) },
        { name: t("Added to your debt"), value: usdm.debt(notes - BigInt(owed.due)) },
        {
          name: t("Interest"),
          value: t("{amount}, {percent} a year", {
            amount: usdm.debt(notes - BigInt(receipt.usdm)),
            percent: percent(aprOf(BigInt(receipt.usdm), notes, to.date - now)),
          }),
        },
        ...loanFacts(priced, after, BigInt(after.collateral), debt),
      ],
      warning: joinWarnings(rollWarning(owed, from, to, receipt, now), healthWarning(priced, after)),
      calls: (deadline) => [
        network.call("fixed-income", { roll: { ...move, notes: String(notes), min_out: "0", deadline } }),
      ],
    };
  });
}

/** Adds collateral to a loan. */
export function addCollateral(network: Network, priced: Collateral, { date, borrower }: Key): Exchange {
  const { asset } = priced;
  const terms = { date, notes: "0", min_out: "0" };
  return {
    verb: t("Add"),
    payLabel: t("You add"),
    pays: [asset],
    gets: [],
    previews: ({ amount }) => [
      preview(
        network.query("fixed-income", {
          simulate_borrow: {
            date,
            asset: asset.id,
            borrower,
            collateral: amount.toString(),
            size: { notes: "0" },
          },
        }),
        ({ loan }) => ({
          pays: [{ asset, amount }],
          gets: [],
          facts: loanFacts(priced, loan, amount, 0n),
          warning: healthWarning(priced, loan),
          calls: borrowCalls(network, { asset, amount }, terms),
        }),
      ),
    ],
  };
}

/** Withdraws collateral, as far as the debt allows. */
export function takeCollateral(network: Network, priced: Collateral, { date, borrower }: Key): Exchange {
  const { asset } = priced;
  return {
    verb: t("Withdraw"),
    payLabel: t("You withdraw"),
    pays: [asset],
    gets: [],
    available: () =>
      mapQuery(network.query("fixed-income", { loan: { date, asset: asset.id, borrower } }), ({ loan }) =>
        BigInt(loan.collateral),
      ),
    previews: ({ amount }) => [
      preview(
        network.query("fixed-income", {
          simulate_take: { date, asset: asset.id, borrower, amount: amount.toString() },
        }),
        (left) => ({
          pays: [{ asset, amount }],
          gets: [],
          facts: loanFacts(priced, left, -amount, 0n),
          warning: healthWarning(priced, left),
          calls: () => [
            network.call("fixed-income", { take: { date, asset: asset.id, amount: amount.toString() } }),
          ],
        }),
      ),
    ],
  };
}
