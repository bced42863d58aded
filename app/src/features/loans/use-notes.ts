import { mapQuery } from "mars-sdk";
import type { DateResponse } from "mars-sdk/schema/fixed-income";
import { useAnswers, useApp } from "../../state/hooks";
import { mapAnswer, together } from "../figures/answer";

/** What the account lent, provided and owes on these dates. */
export function useNotes(dates: DateResponse[], address: string) {
  const { network } = useApp();
  const used = dates.filter((each) => each.units !== "0" || each.issued !== "0");
  const lent = useAnswers(
    used.map((date) =>
      mapQuery(
        network.query("fixed-income", { account: { date: date.date, address } }),
        ({ notes, units, received }) =>
          notes === "0" && units === "0"
            ? []
            : [{ date, notes: BigInt(notes), units: BigInt(units), received: BigInt(received) }],
      ),
    ),
  );
  const accepted = useAnswers(dates.length > 0 ? [network.query("fixed-income", { collateral: {} })] : []);
  const assets = accepted[0]?.value?.collateral ?? [];
  // Collateral can stay locked after all notes of its date are gone.
  const loans = useAnswers(
    dates.flatMap((date) =>
      assets.map(({ asset }) =>
        mapQuery(
          network.query("fixed-income", { loan: { date: date.date, asset, borrower: address } }),
          (loan) => [{ date, loan }],
        ),
      ),
    ),
  );
  // Only the contract's own word means that there is no loan.
  const owed = loans.filter(({ error }) => !/not_found/.test(error ?? ""));
  return mapAnswer(together(together(...lent), together(...owed), ...accepted), ([lent, owed]) => ({
    lent: lent.flat(),
    owed: owed.flat(),
  }));
}
