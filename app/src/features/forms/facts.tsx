import { useId, useState } from "preact/compat";
import type { Fact, Outcome } from "../../actions/exchange";
import { readTolerance } from "../../actions/price-limits";
import { t } from "../../i18n";
import { formatTyped } from "../../money/typed";
import { Source } from "../figures/source";

const TOLERANCES = [10n, 50n, 100n].map((points) => formatTyped(points, 2));

type Props = {
  of: Outcome;
  /** Absent where it cannot be chosen. */
  tolerance: string | undefined;
  set: (text: string) => void;
};

/** Price, fees and guarantees of an exchange, and the slippage that it tolerates. */
export function Facts({ of: { facts, gets }, tolerance, set }: Props) {
  const id = useId();
  const read = tolerance === undefined ? undefined : readTolerance(tolerance);
  const note = read?.problem ?? read?.warning;
  return (
    <>
      <dl className="facts-list">
        {facts.map((fact) => (
          <div key={fact.name}>
            <dt>{fact.name}</dt>
            <dd>
              <Value of={fact} />
            </dd>
          </div>
        ))}
        {gets.length > 0 && tolerance !== undefined && (
          <div>
            <dt>
              <label htmlFor={id}>{t("Slippage tolerance")}</label>
            </dt>
            <dd>
              <input
                id={id}
                className="tolerance"
                inputMode="decimal"
                list={`${id}usual`}
                value={tolerance}
                onChange={(event) => set(event.currentTarget.value)}
              />
              {"\u00a0%"}
              <datalist id={`${id}usual`}>
                {TOLERANCES.map((each) => (
                  <option key={each} value={each} />
                ))}
              </datalist>
            </dd>
          </div>
        )}
      </dl>
      {note && <p className="note bad">{note}</p>}
    </>
  );
}

function Value({ of: { value, inverted, source } }: { of: Fact }) {
  const [turned, turn] = useState(false);
  if (source !== undefined) {
    return (
      <Source of={[source]} name={t("this price")}>
        {value}
      </Source>
    );
  }
  if (inverted === undefined) return value;
  return (
    <button type="button" className="figure" title={t("Invert the price")} onClick={() => turn(!turned)}>
      {turned ? inverted : value}
    </button>
  );
}
