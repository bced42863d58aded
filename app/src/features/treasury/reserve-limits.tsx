import type { ReserveLimits } from "mars-sdk/schema/treasury";
import { t } from "../../i18n";
import { format, formatExact, parseDecimal } from "../../money/amount";
import { useAnswer, useApp } from "../../state/hooks";
import { Row } from "../../ui/row";

/** Undefined if the MarsDAO has set none. */
export function useReserveLimits(): ReserveLimits | undefined {
  return useAnswer(useApp().network.query("treasury", { reserve_limits: {} })).value?.limits ?? undefined;
}

export const xmsPerUsdm = ({ per_usdm }: ReserveLimits): string =>
  t("{amount} XMS per USDM", { amount: formatExact(parseDecimal(per_usdm), 18) });

/** The limits on the XMS that leaves the reserve, for a list of facts. */
export function ReserveLimitRows() {
  const limits = useReserveLimits();
  if (!limits) return null;
  const { capacity, level } = limits.per_day;
  return (
    <>
      <Row
        name={t("Redemptions pay at most")}
        value={t("{amount} XMS a day", { amount: formatExact(BigInt(capacity), 6) })}
      />
      <Row name={t("Left of that limit")} value={`${format(BigInt(level), 6, 0)} XMS`} />
      <Row name={t("Exits cover a shortfall with at most")} value={xmsPerUsdm(limits)} />
    </>
  );
}
