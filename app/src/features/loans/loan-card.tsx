import type { DateResponse, LoanResponse } from "mars-sdk/schema/fixed-income";
import type { Collateral } from "../../actions/loan-health";
import { dateAlert, dollars, formatHealth, healthOf, priceAlert, priceFact } from "../../actions/loan-health";
import { formatBalance, usdm } from "../../actions/preview";
import { t } from "../../i18n";
import { formatTime } from "../../money/time";
import { useClosePace, useNow } from "../../state/hooks";
import { AssetMark } from "../../ui/marks";
import { Row } from "../../ui/row";

export type Position = { market: DateResponse; owed: LoanResponse; collateral: Collateral };

export const ACTIONS = {
  repay: t("Repay"),
  add: t("Add collateral"),
  extend: t("Extend"),
  withdraw: t("Withdraw collateral"),
};
export type Action = keyof typeof ACTIONS;

export const alertsOf = ({ market, owed, collateral }: Position, now: number) =>
  [priceAlert(collateral, owed.loan), dateAlert(owed, market.date, now)].filter(
    (alert) => alert !== undefined,
  );

export function LoanCard({ of, act }: { of: Position; act: (action: Action) => void }) {
  // In a crash, a borrower has no half minute to spare.
  useClosePace();
  const now = useNow();
  const { market, owed, collateral } = of;
  const { asset } = collateral;
  const { symbol } = asset;
  const { health, liquidationPrice, risk } = healthOf(collateral, owed.loan);
  const alerts = alertsOf(of, now);
  const owes = owed.loan.debt !== "0";
  const tone = alerts.some(({ urgent }) => urgent) ? "against" : risk === "safe" ? "for" : "unsure";
  const actions: Action[] = owes ? ["repay", "add", "extend", "withdraw"] : ["withdraw"];
  return (
    <li className="slip stack loan">
      <div className="row">
        <AssetMark symbol={symbol} />
        <div className="row-text">
          <h3>{t("Loan against {symbol}", { symbol })}</h3>
          <span className="dim small">
            {owes ? t("Due {time}", { time: formatTime(market.date, now) }) : t("You owe nothing.")}
          </span>
        </div>
        {owes && (
          <span className={`badge ${tone}`}>
            {now >= market.date
              ? t("Overdue")
              : health === undefined
                ? t("Health unknown")
                : t("Health {health}", { health: formatHealth(health) })}
          </span>
        )}
      </div>
      {alerts.map(({ text, urgent }) => (
        <p key={text} className={urgent ? "note bad" : "note warn"}>
          {text}
        </p>
      ))}
      <dl className="figures">
        {owes && <Row name={t("You owe")} value={usdm.debt(owed.due)} />}
        <Row name={t("Collateral")} value={formatBalance({ asset, amount: BigInt(owed.loan.collateral) })} />
        {owes && <Row name={t("{symbol} liquidation price", { symbol })} value={dollars(liquidationPrice)} />}
        {owes && <Row {...priceFact(collateral)} />}
      </dl>
      <div className="row">
        {actions.map((action) => (
          <button key={action} type="button" className="button quiet" onClick={() => act(action)}>
            {ACTIONS[action]}
          </button>
        ))}
      </div>
    </li>
  );
}
