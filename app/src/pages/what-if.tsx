import "../ui/look/what-if.css";

import { rich, t } from "../i18n";
import { dollars, type Scenario, scenarios, worst } from "../lab/scenarios";
import { formatDollars } from "../money/amount";
import { useTitle } from "../state/hooks";
import { Row } from "../ui/row";

/** What USDM does when many leave it, as simulated before. */
export default function WhatIf() {
  useTitle(t("What if"));
  return (
    <>
      <div className="lead">
        <h1>
          {t("What if everybody sells? In a simulated run, USDM fell to {price}", {
            price: dollars(worst.run),
          })}
        </h1>
      </div>
      <p className="what-if-words">
        {t(
          "In that run, holders of 30 % of all USDM wanted to leave at once, and USDC kept its value. A larger sale can push the pool's price lower, but holders can exit to the treasury's assets instead.",
        )}
      </p>
      <p className="what-if-words">
        {rich(
          "<b>A depeg of USDC is a separate risk.</b> USDC backs USDM, so in a replay of March 2023, USDM fell with it to {depeg}. With mostly volatile assets in the treasury, a crash took it to {crash}.",
          { depeg: dollars(worst.depeg), crash: dollars(worst.crash) },
        )}
      </p>
      <p className="dim what-if-words">
        {t(
          "Simulated holders, arbitrageurs and attackers trade against this protocol's contracts, and against other stablecoin designs for comparison. They are not real people, and no simulation is a guarantee. Prices are read after every trade, before arbitrage reacts. A keeper is a bot that arbitrages for a smaller profit.",
        )}
      </p>
      <ul className="rows what-if">
        {scenarios.map((scenario) => (
          <li key={scenario.title}>
            <details name="scenario" open={scenario === firstWithPlot}>
              <summary>
                <b>{scenario.title}</b>
                <span>
                  <span className="dim">{t("lowest")}</span> {dollars(scenario.lowest)}
                </span>
              </summary>
              <Details scenario={scenario} />
            </details>
          </li>
        ))}
      </ul>
      <p className="dim">
        {rich(
          "<code>scripts/lab</code> runs these scenarios and your own, and shows what a change of the treasury's parameters would do.",
        )}
      </p>
    </>
  );
}

const firstWithPlot = scenarios.find((scenario) => scenario.plot !== undefined);

function Details({ scenario: { title, runs, facts, plot } }: { scenario: Scenario }) {
  return (
    <div className="what-if-details">
      <section>
        <h2>{t("Lowest price")}</h2>
        <table className="bars">
          <tbody>
            {runs.map(({ coin, lowest, hours }) => (
              <tr key={coin} className={coin.startsWith("USDM") ? "usdm" : undefined}>
                <th scope="row">{coin}</th>
                <td className="bar-cell" aria-hidden="true">
                  <i style={{ width: `${100 * Math.min(1, lowest)}%` }} />
                </td>
                <td>{dollars(lowest)}</td>
                <td className="dim">
                  {t("{hours, plural, =0 {never} other {{hours} h}} below {price}", {
                    hours,
                    price: formatDollars(990_000n),
                  })}
                </td>
              </tr>
            ))}
          </tbody>
        </table>
      </section>
      <dl className="facts-list">
        {facts.map((fact) => (
          <Row key={fact.name} {...fact} />
        ))}
      </dl>
      {plot !== undefined && (
        // biome-ignore lint/a11y/noNoninteractiveTabindex: makes a wide plot scrollable by keyboard
        <section className="scroll" tabIndex={0} aria-label={t("Plot: {title}", { title })}>
          <img
            src={plot}
            width="900"
            height="690"
            loading="lazy"
            alt={t("Prices over time: {title}", { title })}
          />
        </section>
      )}
    </div>
  );
}
