// Notes of a date: each pays 1 USDM then. Lenders buy them below that, and can sell them before.

import { type Asset, mapQuery, type Network, pay, type Query, type Simulation } from "mars-sdk";
import type { DateResponse, ProvideReceipt } from "mars-sdk/schema/fixed-income";
import { t } from "../i18n";
import { formatExact, formatShare, max, min, percent } from "../money/amount";
import { formatTime } from "../money/time";
import { type Exchange, preview } from "./exchange";
import { afterLosses, aprOf, discounted, lendApr } from "./note-pool";
import { formatAmount, usdm } from "./preview";
import { impactWarning, joinWarnings, rateWarning } from "./price-limits";
import { share } from "./raise";

/** How much worse than shown the interest may be: a hundredth. */
export const tolerated = (interest: bigint) => (interest > 0n ? interest / 100n : 0n);

/** What is counted in a date, beside USDM. */
const counted = (network: Network, date: number, symbol: string): Asset => ({
  ...network.asset("USDM"),
  key: `${symbol} ${date}`,
  symbol,
});

export function lend(network: Network, market: DateResponse, now: number): Exchange {
  const { date, lend_rate } = market;
  const asset = network.asset("USDM");
  const contract = network.address("fixed-income");
  return {
    verb: t("Lend"),
    payLabel: t("You lend"),
    pays: [asset],
    gets: [],
    previews: ({ amount }) => [
      preview(
        network.query("fixed-income", { simulate_lend: { date, size: { usdm: amount.toString() } } }),
        ({ notes, cost }) => {
          // The contract sells exactly the notes that are signed for, and returns the USDM that they do not cost.
          const least = BigInt(notes) - tolerated(BigInt(notes) - BigInt(cost));
          const expected = share(BigInt(cost), least, BigInt(notes));
          const repaid = afterLosses(market, least);
          const interest = repaid - expected;
          const yearly = aprOf(expected, repaid, date - now);
          // The pool may have fewer notes than the amount would buy.
          const partly = BigInt(cost) + 1n < amount;
          const paid = { asset, amount: partly ? BigInt(cost) : amount };
          const impact =
            impactWarning(BigInt(cost), discounted(BigInt(notes), lend_rate, date - now)) ??
            rateWarning(lendApr(market, now), yearly);
          const rest = t("Borrowers need only {amount} now. You can provide the rest.", {
            amount: usdm.payment(cost),
          });
          return {
            pays: [{ asset, amount: expected }],
            quoted: [interest],
            warning: partly ? joinWarnings({ text: rest, severe: false }, impact) : impact,
            label: t("Lend {amount}", { amount: formatAmount(paid) }),
            gets: [],
            facts: [
              { name: t("You get on {time}", { time: formatTime(date, now) }), value: usdm.balance(repaid) },
              {
                name: t("Interest"),
                value: t("{amount}, {percent} a year", {
                  amount: usdm.balance(interest),
                  percent: percent(yearly),
                }),
              },
              { name: t("Maximum cost"), value: usdm.payment(paid.amount) },
              {
                name: t("If you need it earlier"),
                value: t("Sell at the market rate, if the pool has USDM left"),
              },
            ],
            calls: (deadline) => [
              pay(contract, paid, {
                lend: { date, notes: least.toString(), deadline },
              }),
            ],
          };
        },
      ),
    ],
  };
}

/** Sells notes before their date. */
export function sellNotes(
  network: Network,
  { date, borrow_rate }: DateResponse,
  address: string,
  now: number,
): Exchange {
  const notes = counted(network, date, t("notes"));
  return {
    verb: t("Sell"),
    fixedTolerance: true,
    payLabel: t("You sell"),
    pays: [notes],
    gets: [network.asset("USDM")],
    available: () =>
      mapQuery(network.query("fixed-income", { account: { date, address } }), (had) => BigInt(had.notes)),
    previews: ({ amount }) => [
      preview(
        network.query("fixed-income", {
          simulate_sell: { date, address, size: { notes: amount.toString() } },
        }),
        (receipt) => {
          const out = BigInt(receipt.usdm);
          const least = out - tolerated(amount - out);
          const sell = { date, notes: amount.toString(), min_out: least.toString() };
          return {
            pays: [{ asset: notes, amount }],
            gets: [{ asset: network.asset("USDM"), amount: out }],
            facts: [
              { name: t("Discount to face value"), value: usdm.payment(amount - out) },
              { name: t("Minimum received"), value: usdm.payment(least) },
            ],
            warning: impactWarning(discounted(amount, borrow_rate, date - now), out),
            label: t("Sell for {amount}", { amount: usdm.payment(out) }),
            calls: (deadline) => [network.call("fixed-income", { sell: { ...sell, deadline } })],
          };
        },
      ),
    ],
  };
}

export type Provider = {
  address: string;
  /** The notes of this maturity that the account has. */
  held: bigint;
};

const ownNotes = ({ notes, bought }: ProvideReceipt): bigint => max(BigInt(notes) - BigInt(bought), 0n);

/**
 * Simulates a deposit that buys slightly more notes than it needs, in case the pool's ratio moves. The contract buys
 * them all, with USDM that then earns no units, so the margin is within a hundredth of that USDM too.
 * `needed` is what the deposit takes of the provider's own notes without the margin.
 */
function simulateDeposit(
  network: Network,
  deposit: { date: number; address: string; usdm: string },
): Query<Simulation<ProvideReceipt & { needed?: bigint }>> {
  const simulate = (buy: string | null) =>
    network.query("fixed-income", { simulate_provide: { ...deposit, buy } });
  const least = simulate(null);
  return {
    ...least,
    key: `${least.key} with a margin`,
    more({ receipt }) {
      if (!receipt || receipt.bought === "0") return undefined;
      const bought = BigInt(receipt.bought);
      const padded = simulate(String(bought + tolerated(min(bought, BigInt(receipt.usdm)))));
      return {
        ...padded,
        read(bytes) {
          const answer = padded.read(bytes);
          return answer.receipt ? { receipt: { ...answer.receipt, needed: ownNotes(receipt) } } : answer;
        },
      };
    },
  };
}

/** Provides USDM that others borrow, at whatever rate comes. `market` is only a date until it is opened. */
export function provideTerm(
  network: Network,
  market: DateResponse | Pick<DateResponse, "date">,
  { address, held }: Provider,
  now: number,
): Exchange {
  const asset = network.asset("USDM");
  const { date, units, lend_rate } = { units: "0", lend_rate: "0", ...market };
  return {
    verb: t("Provide"),
    payLabel: t("You provide"),
    pays: [asset],
    gets: [],
    previews: ({ amount }) => [
      preview(simulateDeposit(network, { date, address, usdm: amount.toString() }), (receipt) => {
        const [got, bought] = [BigInt(receipt.units), BigInt(receipt.bought)];
        const min_units = (got - 2n * tolerated(got)).toString();
        const own = ownNotes(receipt);
        const { needed = own } = receipt;
        const most = min(needed + tolerated(needed), held);
        const paid = BigInt(receipt.usdm) + BigInt(receipt.cost) + discounted(own, lend_rate, date - now);
        const notes = "terms" in market ? afterLosses(market, bought + own) : 0n;
        const rate = aprOf(paid, BigInt(receipt.usdm) + notes, date - now);
        const terms = { date, buy: receipt.bought, min_units };
        return {
          pays: [{ asset, amount }],
          gets: [],
          quoted: [got, most],
          warning: impactWarning(BigInt(receipt.cost), discounted(bought, lend_rate, date - now)),
          facts: [
            {
              name: t("Your notes that this takes"),
              value: most === 0n ? t("None") : t("At most {amount}", { amount: formatExact(most, 6) }),
            },
            ...(bought > 0n
              ? [{ name: t("Spent on notes for the pool"), value: usdm.payment(receipt.cost) }]
              : []),
            { name: t("Your share of the pool"), value: formatShare(got, BigInt(units) + got) },
            { name: t("Minimum received"), value: `${formatExact(BigInt(min_units), 6)} ${t("units")}` },
            {
              name: t("Variable rate"),
              value:
                notes > 0n
                  ? t("About {percent} a year now, plus fees", { percent: percent(rate) })
                  : t("Nothing until somebody borrows"),
            },
            { name: t("Can be withdrawn"), value: t("At any time, partly as notes") },
          ],
          calls: (deadline) => [
            pay(
              network.address("fixed-income"),
              { asset, amount },
              { provide_up_to: { ...terms, max_notes: String(most), deadline } },
            ),
          ],
        };
      }),
    ],
  };
}

/** Takes a share of the pool back. */
export function withdrawTerm(network: Network, date: number, address: string): Exchange {
  const units = counted(network, date, t("units"));
  return {
    verb: t("Withdraw"),
    payLabel: t("You return"),
    fixedTolerance: true,
    pays: [units],
    gets: [],
    available: () =>
      mapQuery(network.query("fixed-income", { account: { date, address } }), (had) => BigInt(had.units)),
    previews: ({ amount }) => [
      preview(
        network.query("fixed-income", { simulate_withdraw: { date, address, units: amount.toString() } }),
        (receipt) => ({
          pays: [{ asset: units, amount }],
          gets: [{ asset: network.asset("USDM"), amount: BigInt(receipt.usdm) }],
          facts: [{ name: t("Plus notes, paid at maturity"), value: usdm.payment(receipt.notes) }],
          label: t("Withdraw {amount} units", { amount: formatExact(amount, 6) }),
          calls: () => [network.call("fixed-income", { withdraw: { date, units: amount.toString() } })],
        }),
      ),
    ],
  };
}
