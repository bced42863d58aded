import type { AssetAmount } from "mars-sdk";
import type { PoolResponse } from "mars-sdk/schema/swap";
import { fundedPerDay, waits } from "../../actions/farm";
import { underlying } from "../../actions/pool-share";
import { tradesOf } from "../../chain/trades";
import { t } from "../../i18n";
import { UserError } from "../../i18n/user-error";
import { canLast, format, formatDollars, max, percent, UNKNOWN } from "../../money/amount";
import { dollarValue } from "../../money/dollars";
import { formatDuration } from "../../money/time";
import { useApp, useFarms, useLoad, useNow } from "../../state/hooks";
import { useValues } from "../treasury/use-values";

const DAY = 86_400;
/** $1,000 in µUSD. Rates are for a new deposit of this size, which in a small pool earns far less than the others did. */
const DEPOSIT = 1_000_000_000n;

/** The yearly rate, without compounding, of a deposit that shares `daily` earnings with `capital`. */
function yearlyRate(daily: bigint | undefined, capital: bigint | undefined): string | undefined {
  if (daily === undefined || capital === undefined) return undefined;
  const rate = (daily * 365n * 10_000n) / (capital + DEPOSIT);
  return canLast(rate) ? percent(rate) : undefined;
}

type Figures = Record<"size" | "volume" | "feeApr", string> & {
  /** Their rate, or else their amount. */
  rewards: { name: string; value: string; terms?: string };
  /** Why a figure is unknown. */
  problem: string | undefined;
};

/** Size, volume and yield of a pool, as every page shows them. */
export function usePoolFigures(pool: PoolResponse): Figures {
  const { live, network } = useApp();
  const now = useNow();
  const prices = useValues().value;
  const worth = (amounts: AssetAmount[] | undefined) => prices && amounts && dollarValue(amounts, prices);
  const size = worth(underlying(network, pool));
  // Anybody can create pools of tokens without a price. Their trades would give no figure.
  const trades = useLoad(
    ["trades", pool.pool],
    size === undefined ? undefined : () => tradesOf(live, network, pool),
  );
  // Part of a day is neither shown nor scaled up, or a minute of cheap trades could set any figure.
  const isPartial = trades.value !== undefined && trades.value.seconds < DAY;
  const day = isPartial ? undefined : trades.value?.recent;
  // Liquidity that has left earned its share of the fees, so they are measured against the pool at its largest.
  const peak = trades.value?.peakSupply;
  const largest =
    peak === undefined ? undefined : worth(underlying(network, pool, max(peak, BigInt(pool.lp_supply))));
  const isYoung = now - (pool.opened ?? now) < DAY;
  const farms = useFarms();

  function rewards(): Figures["rewards"] {
    const name = t("Reward APR");
    if (farms === undefined && network.has("incentives")) return { name, value: UNKNOWN };
    const farm = farms?.find((each) => each.pool === pool.pool);
    if (farm === undefined || fundedPerDay(farm) === 0n) return { name, value: t("None") };
    if (waits(farm)) return { name, value: t("Not started") };
    const amount = fundedPerDay(farm);
    const staked = underlying(network, pool, BigInt(farm.staked) + BigInt(farm.bonus ?? 0));
    const rate = yearlyRate(worth([{ asset: network.asset("XMS"), amount }]), worth(staked));
    const terms = t("Rewards are XMS, released over six months. They are funded for the next {duration}.", {
      duration: formatDuration(farm.stream.duration - farm.stream.elapsed),
    });
    return rate === undefined
      ? { name: t("Rewards"), value: t("{amount} XMS a day", { amount: format(amount, 6, 0) }), terms }
      : { name, value: rate, terms };
  }

  function problem(): string | undefined {
    if (prices && size === undefined) return t("An asset of this pool has no price.");
    if (isPartial) return t("The app cannot read a whole day of this pool's trades.");
    return trades.cause instanceof UserError
      ? trades.error
      : trades.error && t("The trades of this pool could not be loaded.");
  }

  return {
    size: formatDollars(size, 0),
    volume: formatDollars(worth(day?.map(({ paid }) => paid)), 0),
    feeApr: (!isYoung && yearlyRate(worth(day?.map(({ kept }) => kept)), largest)) || UNKNOWN,
    rewards: rewards(),
    problem: problem(),
  };
}
