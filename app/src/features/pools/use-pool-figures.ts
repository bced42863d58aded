import type { AssetAmount } from "mars-sdk";
import type { PoolResponse } from "mars-sdk/schema/swap";
import { fundedPerDay, waits } from "../../actions/farm";
import { underlying } from "../../actions/liquidity";
import { tradesOf } from "../../chain/trades";
import { t } from "../../i18n";
import { formatDollars, formatYield, UNKNOWN } from "../../money/amount";
import { dollarValue } from "../../money/dollars";
import { useApp, useFarms, useLoad } from "../../state/hooks";
import { usePrices } from "../../state/use-prices";

const DAY = 86_400;

/** What is `earned` in a day makes in a year as a part of `capital`, without compounding. */
function yearlyYield(earned: bigint | undefined, capital: bigint | undefined): string {
  if (earned === undefined || !capital) return UNKNOWN;
  return formatYield((earned * 365n * 10_000n) / capital);
}

type Figures = Record<"size" | "volume" | "feeApr" | "rewardApr", string> & {
  /** The period of the volume. */
  seconds: number;
  /** Why a figure is unknown. */
  problem: string | undefined;
};

/** Size, volume and yield of a pool, as every page shows them. */
export function usePoolFigures(pool: PoolResponse): Figures {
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
    return yearlyYield(daily, worth(underlying(network, pool, BigInt(farm.staked))));
  };
  // The fees of a shorter period are not scaled up, or a minute of cheap trades could advertise any rate.
  const feeApr = yearlyYield(worth(recent?.map(({ kept }) => kept)), size);
  return {
    size: formatDollars(size, 0),
    seconds,
    volume: formatDollars(worth(recent?.map(({ paid }) => paid)), 0),
    feeApr: seconds < DAY && feeApr !== UNKNOWN ? t("at least {amount}", { amount: feeApr }) : feeApr,
    rewardApr: rewards(),
    problem: prices && size === undefined ? t("An asset of this pool has no price.") : trades.error,
  };
}
