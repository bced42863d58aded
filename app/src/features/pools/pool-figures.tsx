import type { PoolResponse } from "mars-sdk/schema/swap";
import { rich, t } from "../../i18n";
import { formatDuration } from "../../money/time";
import { Row } from "../../ui/row";
import { usePoolFigures } from "./use-pool-figures";

export function PoolFigures({ pool }: { pool: PoolResponse }) {
  const { size, seconds, volume, feeApr, rewardApr, problem } = usePoolFigures(pool);
  return (
    <>
      <dl className="figures">
        <Row name={t("Size")} value={size} />
        <Row name={t("Volume in {duration}", { duration: formatDuration(seconds) })} value={volume} />
        <Row name={t("Fee APR")} value={feeApr} />
        <Row name={t("Reward APR")} value={rewardApr} />
      </dl>
      {problem !== undefined && <p className="dim">{problem}</p>}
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
        "<b>Fee APR</b> is the liquidity providers' share of the last day's fees times 365, divided by the pool size. If only part of the day is known, the rate is a minimum.",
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
