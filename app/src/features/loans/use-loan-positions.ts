import { collateralTerms } from "mars-sdk";
import { type Answered, useApp, useNow } from "../../state/hooks";
import { usePrices } from "../../state/use-prices";
import { mapAnswer } from "../figures/answer";
import { alertsOf, type Position } from "./loan-card";
import { useLoans } from "./use-notes";

/** The account's loans with their terms and prices, those in danger first. */
export function useLoanPositions(address: string): Answered<Position[]> {
  const { network } = useApp();
  const now = useNow();
  const loans = useLoans(address);
  const prices = usePrices((loans.value ?? []).map(({ owed }) => network.assetOf(owed.asset))).value;
  const isUrgent = (each: Position): number => Number(alertsOf(each, now).some(({ urgent }) => urgent));
  return mapAnswer(loans, (all) =>
    all
      .flatMap(({ market, entry, owed }): Position[] => {
        const [asset, terms] = [network.assetOf(owed.asset), collateralTerms(market.terms, entry)];
        return terms && prices ? [{ market, owed, collateral: { asset, terms, prices, current: owed } }] : [];
      })
      .sort((a, b) => isUrgent(b) - isUrgent(a)),
  );
}
