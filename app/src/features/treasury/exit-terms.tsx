import { cents } from "../../actions/exit";
import { WAY_NAMES } from "../../actions/trade";
import { listOf, t } from "../../i18n";
import { percent } from "../../money/amount";
import { useAnswer, useApp } from "../../state/hooks";
import { useIsOlder } from "../../state/use-older";
import { useReserveLimits, xmsPerUsdm } from "./reserve-limits";
import { soleCoin, useBacking } from "./use-backing";

/** What an exit pays, and why that can be less than a dollar. */
export default function ExitTerms() {
  const { network } = useApp();
  const window = useAnswer(network.query("treasury", { exit_window: {} })).value;
  const isOlder = useIsOlder();
  return (
    window &&
    !isOlder && (
      <section className="stack">
        <h2>{WAY_NAMES.exit}</h2>
        <ExitWords fee={window.fee} />
      </section>
    )
  );
}

export function ExitWords({ fee }: { fee: number }) {
  const { network } = useApp();
  const unpriced = useAnswer(network.query("treasury", { solvency: {} })).value?.unpriced ?? [];
  const pauses = useAnswer(network.query("treasury", { pauses: {} })).value?.pauses ?? [];
  const limits = useReserveLimits();
  const { value: backing, error } = useBacking();
  if (!backing && error === undefined) return null;
  const symbol = backing && soleCoin(backing)?.asset.symbol;
  // At a fixed price, there is a shortfall only if the DAO has spent backing.
  const mayPayXms = !symbol || (backing.value ?? 0n) < backing.owed;
  const missing = listOf(
    unpriced
      .map((asset) => network.assetOf(asset))
      .filter(({ key }) => !backing?.fixed?.some((each) => each.key === key))
      .map((asset) => asset.symbol),
  );
  return (
    <div className="stack dim">
      <p>
        {symbol
          ? t(
              "You get your share of the treasury's {symbol}, less {percent}. If {symbol} loses its peg, the reserve does not make up the difference.",
              { symbol, percent: percent(fee) },
            )
          : t(
              "You get your share of every asset in the treasury, less {percent}. If USDM is fully backed, that is {amount} cents per USDM.",
              { percent: percent(fee), amount: cents(fee) },
            )}
      </p>
      <p>
        {t(
          "Exits need no current price, and the contracts cannot pause them. No exit lowers the share of those who stay.",
        )}{" "}
        {mayPayXms &&
          t(
            "A full dollar is not guaranteed: the reserve pays a shortfall in XMS, but a pause or a missing price stops that, so later exits can get less.",
          )}{" "}
        {mayPayXms &&
          limits &&
          t("The reserve pays at most {limit}, which may not cover a large shortfall.", {
            limit: xmsPerUsdm(limits),
          })}
      </p>
      {missing !== "" && (
        <p className="note">
          {t(
            "There is no current price for {missing}. You still get your share of every asset, but you may get no XMS for a shortfall.",
            { missing },
          )}
        </p>
      )}
      {mayPayXms && pauses.some((pause) => pause.switch === "redeem" && pause.paused) && (
        <p className="note">{t("While redemption is paused, exits pay no XMS for a shortfall.")}</p>
      )}
    </div>
  );
}
