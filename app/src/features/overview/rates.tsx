// What USDM earns today. Each rate links to the page that offers it.

import { allDates, knownPools } from "mars-sdk";
import type { PoolResponse } from "mars-sdk/schema/swap";
import { Link } from "wouter-preact";
import { lendable } from "../../actions/note-pool";
import { listOf, t } from "../../i18n";
import { format, percent } from "../../money/amount";
import { usdmMarket } from "../../money/dollars";
import { formatDate } from "../../money/time";
import { useAnswer, useApp, useNow } from "../../state/hooks";
import { usePoolFigures } from "../pools/use-pool-figures";

const UNREADABLE = t("The rate cannot be read right now.");
/** One USDM. The rate of a smaller remainder is no offer. */
const MIN_OFFER = 1_000_000n;

/** The highest rate at which one can lend. */
export function LendingRate() {
  const { value, error } = useAnswer(allDates(useApp().network));
  const now = useNow();
  if (error !== undefined) return UNREADABLE;
  if (value === undefined) return null;
  const [best] = value.dates
    .filter((market) => market.date > now && !market.closed && lendable(market, now) >= MIN_OFFER)
    .sort((a, b) => Number(b.lend_rate) - Number(a.lend_rate));
  if (best === undefined) return t("No lending rate is on offer right now.");
  return (
    <>
      <Link href={`/notes?way=lend&date=${best.date}`}>
        {t("Lend until {date}", { date: formatDate(best.date, now) })}
      </Link>
      <Rate name={t("Lend APR")} value={percent(BigInt(best.lend_rate))} />
      <span>{t("You can lend up to {amount} USDM", { amount: format(lendable(best, now), 6, 0) })}</span>
    </>
  );
}

/** The rates of USDM's stable pool. Each further pool would cost the node another search. */
export function LiquidityRate() {
  const { network } = useApp();
  const { value, error } = useAnswer(knownPools(network));
  if (error !== undefined) return UNREADABLE;
  if (value === undefined) return null;
  const market = usdmMarket(network, value.pools);
  const pool = value.pools.find((each) => each.pool === market?.pool);
  return pool ? <PoolRates pool={pool} /> : t("USDM's pool has no liquidity yet, so there is no rate.");
}

function PoolRates({ pool }: { pool: PoolResponse }) {
  const { network } = useApp();
  const { feeApr, rewardApr, problem } = usePoolFigures(pool);
  const assets = listOf(pool.assets.map(({ asset }) => network.assetOf(asset).symbol));
  return (
    <>
      <Link href={`/pools/${pool.pool}`}>{t("Liquidity in {assets}", { assets })}</Link>
      <Rate name={t("Fee APR")} value={feeApr} />
      {problem !== undefined && <span>{UNREADABLE}</span>}
      <Rate name={t("Reward APR")} value={rewardApr} />
    </>
  );
}

const Rate = ({ name, value }: { name: string; value: string }) => (
  <span>
    {name} <b>{value}</b>
  </span>
);
