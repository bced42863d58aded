import { assetKey, balance, bankBalances, gasPrices } from "mars-sdk";
import { addCollateral, REPAY_GAS, repay, takeCollateral } from "../../actions/loan";
import { reserveOf } from "../../actions/maximum";
import { usdm } from "../../actions/preview";
import { t } from "../../i18n";
import { feeDenom } from "../../money/located";
import { useAnswer, useApp, useLoad, useNow, useSteadyAnswers } from "../../state/hooks";
import { GetAsset } from "../account/get-asset";
import { Answer, together } from "../figures/answer";
import { ExchangeForm } from "../forms/exchange";
import { Extend } from "./extend";
import type { Action, Position } from "./loan-card";

type Form = { place: string; subject: string; secondary: boolean };

export default function LoanForm({ of, action, place }: { of: Position; action: Action; place: string }) {
  const { network } = useApp();
  const { market, owed, collateral } = of;
  const key = { date: market.date, borrower: owed.borrower };
  const form = { place, subject: `${action} ${market.date} ${assetKey(owed.asset)}`, secondary: true };
  switch (action) {
    case "repay":
      return <Repay of={of} form={form} />;
    case "add":
      return <ExchangeForm exchange={addCollateral(network, collateral, key)} {...form} />;
    case "withdraw":
      return <ExchangeForm exchange={takeCollateral(network, collateral, key)} {...form} />;
    case "extend":
      return <Extend of={of} place={place} />;
  }
}

/** Opens with the cost of the whole loan, or else with what the borrower lacks and where to get it. */
function Repay({ of: { market, owed, collateral }, form }: { of: Position; form: Form }) {
  const { network, live } = useApp();
  const asset = network.asset("USDM");
  const funds = together(
    useAnswer(balance(owed.borrower, asset)),
    useAnswer(bankBalances(owed.borrower, network)),
    useLoad(["gas prices"], () => gasPrices(live, network)),
  );
  const [had = 0n, coins = new Map(), prices = []] = funds.value ?? [];
  const fee = reserveOf(prices, coins, feeDenom(network, asset), REPAY_GAS);
  const exchange = repay(network, collateral, owed, market, useNow(), had - fee);
  const [payoff] = useSteadyAnswers([exchange.payoff]);
  const { start, lacks } = payoff?.value ?? {};
  const shortfall = lacks !== undefined && (
    <div className="note">
      {t("You need up to {amount} more to repay in full.", { amount: usdm.debt(lacks) })}
      <GetAsset asset={asset} />
    </div>
  );
  return (
    <Answer of={payoff ? funds : {}}>
      {() => <ExchangeForm exchange={{ ...exchange, start }} {...form} above={shortfall} />}
    </Answer>
  );
}
