import { balance } from "mars-sdk";
import type { LoanResponse } from "mars-sdk/schema/fixed-income";
import { addCollateral, repay, takeCollateral } from "../../actions/loan";
import { usdm } from "../../actions/notes";
import { t } from "../../i18n";
import { useAnswer, useApp, useNow } from "../../state/hooks";
import { GetAsset } from "../account/get-asset";
import { ExchangeForm } from "../forms/exchange";
import { Extend } from "./extend";
import type { Action, Position } from "./loan-card";

export default function LoanForm({ of, action, place }: { of: Position; action: Action; place: string }) {
  const { network } = useApp();
  const now = useNow();
  const { market, owed, collateral } = of;
  const key = { date: market.date, borrower: owed.borrower };
  switch (action) {
    case "repay":
      return (
        <ExchangeForm
          exchange={repay(network, collateral, owed, market, now)}
          place={place}
          secondary
          above={<Shortfall of={owed} />}
        />
      );
    case "add":
      return <ExchangeForm exchange={addCollateral(network, collateral, key)} place={place} secondary />;
    case "withdraw":
      return <ExchangeForm exchange={takeCollateral(network, collateral, key)} place={place} secondary />;
    case "extend":
      return <Extend of={of} place={place} />;
  }
}

/** The USDM that a borrower lacks, and where to get it. */
function Shortfall({ of: { borrower, due } }: { of: LoanResponse }) {
  const asset = useApp().network.asset("USDM");
  const had = useAnswer(balance(borrower, asset)).value;
  if (had === undefined || had >= BigInt(due)) return null;
  return (
    <div className="note">
      {t("You need up to {amount} more to repay in full.", { amount: usdm(BigInt(due) - had) })}
      <GetAsset asset={asset} />
    </div>
  );
}
