import type { TokenBucket } from "mars-sdk/schema/treasury";
import type { Used } from "../../actions/limit";
import { redeemLimits } from "../../actions/redeem";
import { t } from "../../i18n";
import { useAnswer, useApp } from "../../state/hooks";
import { Answer } from "../figures/answer";
import { Rulers } from "../forms/ruler";
import { Queue } from "./queue";
import { ReserveLimitRows, useReserveLimits } from "./reserve-limits";

/** The whole days that a daily budget takes to pay `usdm`. */
const daysToPay = (usdm: bigint, { level, capacity }: TokenBucket): number =>
  capacity === "0" ? 0 : Number((usdm - BigInt(level)) / BigInt(capacity));

/** What a redeemer can get now, and how long the rest would wait. */
export default function RedemptionLimits({ used }: { used: Used }) {
  const { network } = useApp();
  const epoch = useAnswer(network.query("treasury", { epoch: {} }));
  const reserve = useAnswer(network.query("treasury", { solvency: {} })).value?.reserve;
  const waiting = BigInt(useAnswer(network.query("treasury", { queue: {} })).value?.waiting ?? 0);
  const days = epoch.value ? daysToPay(waiting + (used.USDM ?? 0n), epoch.value.day_budget) : 0;
  const hasReserveLimits = useReserveLimits() !== undefined;
  return (
    <>
      <h2>{t("Redemption limits")}</h2>
      {days > 0 && (
        <p className="note warn">
          {t(
            "At today's limits, a new claim would wait at least {days, plural, one {# day} other {# days}} to be paid in full. You can exit from the queue at any time.",
            { days },
          )}
        </p>
      )}
      <Answer of={epoch} height="18rem">
        {(control) => <Rulers limits={redeemLimits(control, reserve)} used={used} />}
      </Answer>
      {hasReserveLimits && (
        <dl className="facts-list">
          <ReserveLimitRows />
        </dl>
      )}
      <Queue />
    </>
  );
}
