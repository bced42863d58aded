// How lenders get the collateral of loans that nobody repays or liquidates.

import { assetKey } from "mars-sdk";
import type { LoanKeyUnchecked } from "mars-sdk/schema/fixed-income";
import type { ReactNode } from "preact/compat";
import { useState } from "preact/compat";
import { claimTerms } from "../../actions/claim";
import { explain } from "../../actions/explain";
import { formatAmount, usdm } from "../../actions/preview";
import { t } from "../../i18n";
import { foreclosedFor, type Lent, lendingOf } from "../../portfolio/holdings";
import { useAnswer, useAnswers, useApp, useNow } from "../../state/hooks";
import { ActionButton } from "../forms/action-button";

const PAGE = 10;

/** A button for each loan of a maturity that the contract would foreclose now, and a note for each paused asset. */
export function Foreclosable({
  date,
  after = null,
}: {
  date: number;
  after?: LoanKeyUnchecked | null;
}): ReactNode {
  const { network } = useApp();
  const now = useNow();
  const [more, showMore] = useState(false);
  const loans =
    useAnswer(network.query("fixed-income", { loans: { date, start_after: after, limit: PAGE } })).value
      ?.loans ?? [];
  const keys = loans.map(({ asset, borrower }) => ({ asset, borrower }));
  const results = useAnswers(
    keys.map((key) => network.query("fixed-income", { simulate_foreclose: { date, ...key } })),
  );
  const paused = new Map(
    keys.flatMap(({ asset }, at) => {
      const refusal = results[at]?.value?.refusal;
      return refusal?.code === "paused" ? [[network.assetOf(asset).symbol, refusal] as const] : [];
    }),
  );
  const last = keys[PAGE - 1];
  return (
    <>
      {keys.map((key, at) => {
        const receipt = results[at]?.value?.receipt;
        const asset = network.assetOf(key.asset);
        if (!receipt) return null;
        const amount = formatAmount({ asset, amount: BigInt(receipt.taken) });
        const facts = [
          { name: t("Borrower"), value: key.borrower },
          { name: t("Shared by all lenders"), value: amount },
          { name: t("Debt written off"), value: usdm.payment(receipt.written_off) },
        ];
        return (
          <ActionButton
            key={key.borrower + assetKey(key.asset)}
            place="notes"
            statusElsewhere
            quiet
            review={{ pays: [], gets: [], facts, quoted: [BigInt(receipt.taken)] }}
            calls={[network.call("fixed-income", { foreclose: { date, ...key } })]}
          >
            {t("Foreclose on {amount}", { amount })}
          </ActionButton>
        );
      })}
      {[...paused].map(([symbol, refusal]) => (
        <p key={symbol} className="note warn">
          {t(
            "Foreclosure on {symbol} must wait. Mars has paused this coin or its price, so its value is uncertain.",
            { symbol },
          )}{" "}
          {explain(refusal, now).advice}
        </p>
      ))}
      {last &&
        (more ? (
          <Foreclosable date={date} after={last} />
        ) : (
          <button type="button" className="plain" onClick={() => showMore(true)}>
            {t("Check more unpaid loans")}
          </button>
        ))}
    </>
  );
}

/** The collateral that the account gets instead of USDM. */
export function Foreclosed({ of, address }: { of: Lent; address: string }) {
  const { network } = useApp();
  const { date } = of.date;
  const { collectable } = lendingOf(of, useNow());
  // Only notes can claim it. A provider gets those by claiming, which also pays its USDM.
  const first = of.units > 0n ? [network.call("fixed-income", { claim: { date } })] : [];
  const cash =
    of.units > 0n && collectable > 0n ? [{ asset: network.asset("USDM"), amount: collectable }] : [];
  return useAnswer(foreclosedFor(network, of, address)).value?.map((share) => (
    <ActionButton
      key={share.asset.key}
      place="notes"
      statusElsewhere
      quiet
      review={claimTerms([share, ...cash])}
      calls={[...first, network.call("fixed-income", { claim_collateral: { date, asset: share.asset.id } })]}
    >
      {t("Collect {amount}", { amount: formatAmount(share) })}
    </ActionButton>
  ));
}
