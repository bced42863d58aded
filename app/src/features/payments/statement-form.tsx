import { readStatement, type Statement, statementFile } from "mars-sdk";
import { useId, useState } from "preact/compat";
import { t } from "../../i18n";
import { formatExact } from "../../money/amount";
import { useApp, useNow } from "../../state/hooks";
import { saveFile } from "../../ui/save-file";
import { storedSales } from "./sales";

const OWN_ZONE = Intl.DateTimeFormat().resolvedOptions().timeZone;
const ZONES = [...new Set([OWN_ZONE, "UTC", ...Intl.supportedValuesOf("timeZone")])];

function monthBefore(time: number): { from: string; to: string } {
  const today = new Date(time * 1000);
  const to = new Date(Date.UTC(today.getFullYear(), today.getMonth(), 0)).toISOString().slice(0, 10);
  return { from: `${to.slice(0, 8)}01`, to };
}

/** Saves a shop's statement, which needs no key. Without `merchant`, it asks for the shop's number. */
export function StatementForm({ merchant }: { merchant?: number }) {
  const { live, network } = useApp();
  const id = useId();
  const defaults = { shop: `${merchant ?? ""}`, ...monthBefore(useNow()), timeZone: OWN_ZONE };
  const [typed, setTyped] = useState<Partial<typeof defaults>>({});
  const [outcome, setOutcome] = useState<{ reading?: true; saved?: Statement; error?: string }>({});
  const values = { ...defaults, ...typed };
  const { shop, from, to, timeZone } = values;
  const isReversed = to !== "" && to < from;
  const isComplete = /^\d{1,9}$/.test(shop.trim()) && from !== "" && from <= to;

  const field = (name: keyof typeof values) => ({
    id: `${id}-${name}`,
    value: values[name],
    disabled: outcome.reading,
    onChange: ({ currentTarget }: { currentTarget: { value: string } }) => {
      setTyped({ ...typed, [name]: currentTarget.value });
      setOutcome({});
    },
  });
  const save = async (format: "csv" | "json") => {
    setOutcome({ reading: true });
    const request = { merchant: Number(shop), period: `${from}..${to}`, timeZone };
    const sales = storedSales(network, request.merchant);
    const saved = await readStatement({ rpc: live.rpc, network }, { ...request, sales });
    saveFile(statementFile(saved, format === "csv" ? "excel" : format));
    setOutcome({ saved });
  };
  return (
    <details>
      <summary>{t("Export a statement")}</summary>
      <div className="stack narrow">
        {merchant === undefined && (
          <div className="input">
            <label htmlFor={`${id}-shop`}>{t("Shop number")}</label>
            <input inputMode="numeric" {...field("shop")} />
          </div>
        )}
        <div className="input">
          <label htmlFor={`${id}-from`}>{t("First day")}</label>
          <input type="date" max="9999-12-31" {...field("from")} />
        </div>
        <div className="input">
          <label htmlFor={`${id}-to`}>{t("Last day")}</label>
          <input type="date" max="9999-12-31" {...field("to")} />
          {isReversed && <p className="note bad">{t("The last day is before the first.")}</p>}
        </div>
        <div className="input">
          <label htmlFor={`${id}-timeZone`}>{t("Time zone")}</label>
          <select {...field("timeZone")}>
            {ZONES.map((zone) => (
              <option key={zone}>{zone}</option>
            ))}
          </select>
        </div>
        <div className="row">
          {(["csv", "json"] as const).map((format) => (
            <button
              key={format}
              type="button"
              className="button quiet"
              disabled={!isComplete || outcome.reading}
              onClick={() => void save(format).catch(({ message }) => setOutcome({ error: message }))}
            >
              {t("Save as {format}", { format: format.toUpperCase() })}
            </button>
          ))}
        </div>
        {outcome.saved && <Saved statement={outcome.saved} />}
        {outcome.error !== undefined && (
          <p className="note bad" role="alert">
            {t("Nothing was saved. {error}", { error: outcome.error })}
          </p>
        )}
      </div>
    </details>
  );
}

function Saved({ statement: { status, totals } }: { statement: Statement }) {
  const notes = {
    closed: t("This period is closed."),
    open: t("This period is not over on the chain, so its statement can still change."),
  };
  return (
    <p className={status === "closed" ? "note good" : "note warn"} role="status">
      {t("{paid} USDM were paid, and {refunded} refunded.", {
        paid: formatExact(BigInt(totals.paid), 6),
        refunded: formatExact(BigInt(totals.refunded), 6),
      })}{" "}
      {notes[status]}
    </p>
  );
}
