import type { AssetAmount } from "mars-sdk";
import type { PoolResponse } from "mars-sdk/schema/swap";
import { fundedPerDay, waits } from "../../actions/farm";
import { underlying } from "../../actions/liquidity";
import { tradesOf } from "../../chain/trades";
import { rich, t } from "../../i18n";
import { formatDollars, formatYield, UNKNOWN } from "../../money/amount";
import { dollarValue } from "../../money/dollars";
import { formatDuration } from "../../money/time";
import { useApp, useFarms, useLoad } from "../../state/hooks";
import { usePrices } from "../../state/use-prices";
import { Row } from "../../ui/row";

const DAY = 86_400;

/** What `earned` in `seconds` makes in a year as a part of `capital`, without compounding. */
function yearlyYield(earned: bigint | undefined, seconds: number, capital: bigint | undefined): string {
  if (earned === undefined || !capital || seconds <= 0) return UNKNOWN;
  return formatYield((earned * BigInt(365 * DAY) * 10_000n) / (capital * BigInt(seconds)));
}

/** Size, volume and yield of a pool. */
export function PoolFigures({ pool }: { pool: PoolResponse }) {
  const { live, network } = useApp();
  const prices = usePrices().value;
  const worth = (amounts: AssetAmount[] | undefined) => prices && amounts && dollarValue(amounts, prices);
  const size = worth(underlying(network, pool));
  // Anybody can create pools of tokens without a price. Their trades would give no figure.
  const trades = useLoad(
    ["trades", pool.pool],
    size === undefined ? undefined : () => tradesOf(live, network, pool),
  );
  const { recent, seconds = DAY } = trades.value ?? {};
  const farms = useFarms();
  const farm = farms?.find((each) => each.pool === pool.pool);
  const rewards = () => {
    if (farms === undefined && network.has("incentives")) return UNKNOWN;
    if (farm === undefined || fundedPerDay(farm) === 0n) return t("None");
    if (waits(farm)) return t("Not started");
    const daily = worth([{ asset: network.asset("XMS"), amount: fundedPerDay(farm) }]);
    return yearlyYield(daily, DAY, worth(underlying(network, pool, BigInt(farm.staked))));
  };
  return (
    <>
      <dl className="figures">
        <Row name={t("Size")} value={formatDollars(size, 0)} />
        <Row
          name={t("Volume in {duration}", { duration: formatDuration(seconds) })}
          value={formatDollars(worth(recent?.map(({ paid }) => paid)), 0)}
        />
        <Row name={t("Fee APR")} value={yearlyYield(worth(recent?.map(({ kept }) => kept)), seconds, size)} />
        <Row name={t("Reward APR")} value={rewards()} />
      </dl>
      {trades.error !== undefined && <p className="dim">{trades.error}</p>}
      {prices && size === undefined && <p className="dim">{t("An asset of this pool has no price.")}</p>}
    </>
  );
}

export const PoolMethods = () => (
  <details className="methods">
    <summary>{t("How these figures are calculated")}</summary>
    <p>{rich("<b>Size</b> is both reserves at the last reported prices. USDM counts as $1.")}</p>
    <p>
      {rich(
        "<b>Volume</b> is what traders paid in during the last day, at today's prices. The period is shorter if the last 100 trades or the node's history cover less.",
      )}
    </p>
    <p>
      {rich(
        "<b>Fee APR</b> is the liquidity providers' share of that period's fees, annualized and divided by the pool size.",
      )}
    </p>
    <p>
      {rich(
        "<b>Reward APR</b> is today's XMS rewards times 365, divided by the value of the staked liquidity. Rewards are released over six months.",
      )}
    </p>
    <p>
      {t("Neither rate is a promise. Both leave out compounding, and what providers lose when prices move.")}
    </p>
  </details>
);
