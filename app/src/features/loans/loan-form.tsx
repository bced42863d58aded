import { balance } from "mars-sdk";
import { addCollateral, payoff, repay, takeCollateral } from "../../actions/loan";
import { usdm } from "../../actions/preview";
import { t } from "../../i18n";
import { useAnswer, useApp, useNow } from "../../state/hooks";
import { GetAsset } from "../account/get-asset";
import { Answer } from "../figures/answer";
import { ExchangeForm } from "../forms/exchange";
import { Extend } from "./extend";
import type { Action, Position } from "./loan-card";

export default function LoanForm({ of, action, place }: { of: Position; action: Action; place: string }) {
  const { network } = useApp();
  const { market, owed, collateral } = of;
  const key = { date: market.date, borrower: owed.borrower };
  switch (action) {
    case "repay":
      return <Repay of={of} place={place} />;
    case "add":
      return <ExchangeForm exchange={addCollateral(network, collateral, key)} place={place} secondary />;
    case "withdraw":
      return <ExchangeForm exchange={takeCollateral(network, collateral, key)} place={place} secondary />;
    case "extend":
      return <Extend of={of} place={place} />;
  }
}

/** Opens with the whole debt, or else with what the borrower lacks and where to get it. */
function Repay({ of: { market, owed, collateral }, place }: { of: Position; place: string }) {
  const { network } = useApp();
  const now = useNow();
  const asset = network.asset("USDM");
  const exchange = repay(network, collateral, owed, market, now);
  return (
    <Answer of={useAnswer(balance(owed.borrower, asset))}>
      {(had) => {
        const lacks = payoff(owed, market, now) - had;
        const shortfall = lacks > 0n && (
          <div className="note">
            {t("You need up to {amount} more to repay in full.", { amount: usdm.debt(lacks) })}
            <GetAsset asset={asset} />
          </div>
        );
        const start = shortfall ? undefined : exchange.most;
        return <ExchangeForm exchange={{ ...exchange, start }} place={place} secondary above={shortfall} />;
      }}
    </Answer>
  );
}
