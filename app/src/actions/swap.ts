import {
  type Asset,
  assetKey,
  estimateRoute,
  mapQuery,
  maxIn,
  minOut,
  type Network,
  type Route,
  routes,
  swapCall,
} from "mars-sdk";
import type { PoolResponse, SwapReceipt } from "mars-sdk/schema/swap";
import { t } from "../i18n";
import { formatExact, formatSignificant, parseDecimal, percent } from "../money/amount";
import { type Exchange, type Input, type Outcome, preview } from "./exchange";
import { formatAmount } from "./preview";
import { impactWarning } from "./price-limits";

const ONE = 10n ** 18n;

/** Swaps any asset for any other, by the best route through the pools. `miner` earns rewards for the trade. */
export function swap(
  network: Network,
  pools: PoolResponse[],
  offers: Asset[],
  asks: Asset[],
  miner?: string,
): Exchange {
  const outcome = (typed: Input, route: Route, receipt: SwapReceipt): Outcome => {
    const paid = { asset: typed.pay, amount: BigInt(receipt.offer.amount) };
    const got = { asset: typed.get, amount: BigInt(receipt.ask.amount) };
    const fixedOut = typed.side === "get";
    const bound = fixedOut ? maxIn(paid.amount, typed.tolerance) : minOut(got.amount, typed.tolerance);
    const bounded = fixedOut ? paid.asset : got.asset;
    const through = route.slice(0, -1).map(({ ask }) => network.assetOf(ask).symbol);
    return {
      pays: [paid],
      gets: [got],
      facts: [
        { name: t("Price"), value: price(paid, got), inverted: price(got, paid) },
        { name: t("Route"), value: [typed.pay.symbol, ...through, typed.get.symbol].join(" → ") },
        { name: t("Pool fees"), value: feeOf(route, pools) },
        {
          name: fixedOut ? t("Maximum paid") : t("Minimum received"),
          value: `${formatExact(bound, bounded.decimals)} ${bounded.symbol}`,
        },
      ],
      warning: impactWarning(fairOut(route, receipt), got.amount * ONE),
      label: t("Swap {amount}", { amount: formatAmount(paid) }),
      calls: (deadline) => [
        swapCall(network, { route, pays: paid, gets: got, exact: typed.side, miner }, { ...typed, deadline }),
      ],
    };
  };

  return {
    verb: t("Swap"),
    pays: offers,
    gets: asks,
    exactOut: true,
    previews: (typed) =>
      routes(pools, typed.pay, typed.get).map((route) => {
        const offer = typed.pay.id;
        const units = typed.amount.toString();
        const question =
          typed.side === "pay"
            ? network.query("swap", { simulate_swap: { offer, amount: units, route } })
            : network.query("swap", { simulate_swap_exact_out: { offer, amount_out: units, route } });
        const simulated = preview(question, (receipt) => outcome(typed, route, receipt));
        return mapQuery(simulated, (answer) =>
          answer.refusal?.code === "paused"
            ? { ...answer, ifUnpaused: estimateRoute(pools, typed.pay, route, typed.side, typed.amount) }
            : answer,
        );
      }),
    best: (outcomes, { side }) =>
      outcomes.reduce<Outcome | undefined>((best, each) => {
        if (best === undefined) return each;
        const [a, b] = side === "pay" ? [each.gets, best.gets] : [best.pays, each.pays];
        return (a[0]?.amount ?? 0n) > (b[0]?.amount ?? 0n) ? each : best;
      }, undefined),
  };

  /** What the offer would yield at the prices of the pools, less fees, in 10^-18 base units. */
  function fairOut(route: Route, receipt: SwapReceipt): bigint {
    let fair = BigInt(receipt.offer.amount) * ONE;
    let from = assetKey(receipt.offer.asset);
    for (const hop of route) {
      const pool = pools.find((each) => each.pool === hop.pool);
      if (pool === undefined) return 0n;
      const rate = spot(pool, from, assetKey(hop.ask));
      // The pool knows the decimals of assets that the network file lacks.
      const whole = (key: string) =>
        10n ** BigInt(pool.assets.find(({ asset }) => assetKey(asset) === key)?.decimals ?? 0);
      fair = (fair * rate * whole(assetKey(hop.ask))) / ONE / whole(from);
      fair -= (fair * BigInt(pool.fee.total)) / 10_000n;
      from = assetKey(hop.ask);
    }
    return fair;
  }
}

/** Whole tokens of `to` for a whole one of `from`, as the pool stands, in units of 10^-18. */
function spot(pool: PoolResponse, from: string, to: string): bigint {
  // The first asset is the base: its price in each of the others is known.
  const inBase = (key: string) => {
    const at = pool.assets.findIndex((each) => assetKey(each.asset) === key);
    return at === 0 ? ONE : parseDecimal(pool.prices[at - 1]?.low ?? "0");
  };
  const denominator = inBase(from);
  return denominator === 0n ? 0n : (inBase(to) * ONE) / denominator;
}

function feeOf(route: Route, pools: PoolResponse[]): string {
  const fees = route.map((hop) => pools.find((pool) => pool.pool === hop.pool)?.fee.total ?? 0);
  return fees.map((fee) => percent(fee)).join(" + ");
}

function price(paid: { asset: Asset; amount: bigint }, got: { asset: Asset; amount: bigint }): string {
  if (paid.amount === 0n) return "–";
  const rate = (got.amount * 10n ** BigInt(paid.asset.decimals)) / paid.amount;
  return `1 ${paid.asset.symbol} = ${formatSignificant(rate, got.asset.decimals)} ${got.asset.symbol}`;
}
