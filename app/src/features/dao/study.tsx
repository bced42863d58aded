import { Link } from "wouter-preact";
import { rich, t } from "../../i18n";
import { type Table, takeTable } from "../../lab/table";
import { formatDollars } from "../../money/amount";

/** Separates the results of `scripts/lab try` from the description of a proposal. */
export const takeStudy = (description: string) =>
  takeTable(description, (columns) => columns.at(-1) === "verdict" && columns.length === 4);

/** What a change of parameters did in the simulations of the proposer. */
export function Study({ table, proposal }: { table: Table; proposal: number }) {
  const changed = table.rows.filter(([, , , verdict]) => verdict !== "same");
  const same = table.rows.length - changed.length;
  const count = (which: string) => table.rows.filter(([, , , verdict]) => verdict === which).length;
  return (
    <section>
      <p>
        <b>
          {t("Simulated: {better, plural, one {# scenario} other {# scenarios}} better, {worse} worse", {
            better: count("better"),
            worse: count("worse"),
          })}
        </b>
      </p>
      <p className="dim">
        {t("Lowest price of USDM, and hours below {amount}.", { amount: formatDollars(990_000n) })}
      </p>
      <ul className="parts">
        {changed.map(([scenario, before, after, verdict]) => (
          <li key={scenario}>
            <span>{scenario}</span>
            <span>
              <span className="dim">{before} → </span>
              {after} <b>{verdict}</b>
            </span>
          </li>
        ))}
      </ul>
      {same > 0 && (
        <p className="dim">
          {t("{same, plural, one {# other stays} other {# others stay}} the same.", { same })}
        </p>
      )}
      <p className="dim">
        {rich(
          "Published by the proposer. <code>scripts/lab try --proposal {proposal}</code> repeats it. <link>All scenarios</link>",
          { proposal, link: <Link href="/what-if" /> },
        )}
      </p>
    </section>
  );
}
