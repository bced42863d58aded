// An account's positions in the fixed-income contract, if the network has one.

import { allDates, mapQuery } from "mars-sdk";
import type { Lent } from "../../portfolio/holdings";
import { type Answered, useAnswers, useApp } from "../../state/hooks";
import { mapAnswer, together } from "../figures/answer";
import { useBadDebts } from "./use-bad-debt";

function useMarkets() {
  const { network } = useApp();
  const found = useAnswers(network.has("fixed-income") ? [allDates(network)] : []);
  return mapAnswer(together(...found), (all) => all.flatMap(({ dates }) => dates));
}

/** What the account lent and provided. */
export function useNotes(address: string): Answered<Lent[]> {
  const { network } = useApp();
  const markets = useMarkets();
  const used = (markets.value ?? []).filter((each) => each.units !== "0" || each.issued !== "0");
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
  const positions = lent.flatMap(({ value }) => value ?? []);
  const owing = positions.map(({ date }) => date).filter(({ debt }) => debt !== "0");
  const bad = useBadDebts(owing);
  return mapAnswer(together(markets, ...lent), () =>
    positions.map((each) => {
      const { warning, uncovered } = bad[owing.indexOf(each.date)] ?? {};
      return { ...each, warning: warning?.text, uncovered };
    }),
  );
}

/** What the account owes and has locked. */
export function useLoans(borrower: string) {
  const { network } = useApp();
  const markets = useMarkets();
  const accepted = useAnswers(
    markets.value?.length ? [network.query("fixed-income", { collateral: {} })] : [],
  );
  const entries = accepted[0]?.value?.collateral ?? [];
  // Collateral can stay locked after all notes of its date are gone.
  const loans = useAnswers(
    (markets.value ?? []).flatMap((market) =>
      entries.map((entry) =>
        mapQuery(
          network.query("fixed-income", { loan: { date: market.date, asset: entry.asset, borrower } }),
          (owed) => ({ market, entry, owed }),
        ),
      ),
    ),
  );
  // Only the contract's own word means that there is no loan.
  const existing = loans.filter(({ error }) => !/not_found/.test(error ?? ""));
  return mapAnswer(together(together(...existing), markets, ...accepted), ([all]) => all);
}
