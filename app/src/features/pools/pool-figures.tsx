import type { PoolResponse } from "mars-sdk/schema/swap";
import { rich, t } from "../../i18n";
import { Row } from "../../ui/row";
import { usePoolFigures } from "./use-pool-figures";

export function PoolFigures({ pool }: { pool: PoolResponse }) {
  const { size, volume, feeApr, rewards, problem } = usePoolFigures(pool);
  return (
    <>
      <dl className="figures">
        <Row name={t("Size")} value={size} />
        <Row name={t("Daily volume")} value={volume} />
        <Row name={t("Fee APR")} value={feeApr} />
        <Row name={rewards.name} value={rewards.value} />
      </dl>
      {problem !== undefined && <p className="dim small">{problem}</p>}
      {rewards.terms !== undefined && <p className="dim small">{rewards.terms}</p>}
    </>
  );
}

export const PoolMethods = () => (
  <details className="methods">
    <summary>{t("How these figures are calculated")}</summary>
    <p>{rich("<b>Size</b> is both reserves at the last reported prices.")}</p>
    <p>
      {rich(
        "<b>Volume</b> is what traders paid in during the last day, at today's prices. It is unknown if the day had 100 trades or more, or the node lacks its history.",
      )}
    </p>
    <p>
      {rich(
        "<b>Fee APR</b> is the liquidity providers' share of the last day's fees times 365, divided by the pool's largest size that day. A pool has none in its first day.",
      )}
    </p>
    <p>
      {rich(
        "<b>Reward APR</b> is today's XMS rewards times 365, divided by the value of the staked liquidity.",
      )}
    </p>
    <p>
      {t("Both rates count a new deposit of $1,000. A rate above 100% does not last, and is not shown.")}{" "}
      {t("Neither rate is a promise. Both leave out compounding, and what providers lose when prices move.")}
    </p>
  </details>
);
