import { DETAILS_MARK, readStatement, type Statement, statementFile } from "mars-sdk";
import { useId, useState } from "preact/compat";
import { t } from "../../i18n";
import { formatExact } from "../../money/amount";
import { useAnswer, useApp, useNow } from "../../state/hooks";
import { saveFile } from "../../ui/save-file";
import { TextField } from "../../ui/text-field";
import { useTask } from "../../ui/use-task";
import { ErrorNote } from "../figures/error-note";
import { storedSales } from "./sales";

const OWN_ZONE = Intl.DateTimeFormat().resolvedOptions().timeZone;
const ZONES = [...new Set([OWN_ZONE, "UTC", ...Intl.supportedValuesOf("timeZone")])];

/** Last month, if the shop's `first` payment came before its end. Otherwise this month so far. */
function usualPeriod(now: number, first = now): { from: string; to: string } {
  const today = new Date(now * 1000);
  const [year, month] = [today.getFullYear(), today.getMonth()];
  const isNew = first * 1000 >= new Date(year, month).getTime();
  const to = new Date(Date.UTC(year, month, isNew ? today.getDate() : 0)).toISOString().slice(0, 10);
  return { from: `${to.slice(0, 8)}01`, to };
}

/** Saves a shop's statement, which needs no key. Without `merchant`, it asks for the shop's number. */
export function StatementForm({ merchant }: { merchant?: number }) {
  const { live, network } = useApp();
  const id = useId();
  const [typed, setTyped] = useState<{ shop?: string; from?: string; to?: string; timeZone?: string }>({});
  const number = (typed.shop ?? `${merchant ?? ""}`).trim();
  const isNumber = /^\d{1,9}$/.test(number);
  const payments = { merchant: Number(number), limit: 1 };
  const first = useAnswer(isNumber ? network.query("payments", { payments }) : undefined).value?.payments[0];
  const values = { shop: number, ...usualPeriod(useNow(), first?.time), timeZone: OWN_ZONE, ...typed };
  const { shop, from, to, timeZone } = values;
  const reversed = to < from && t("The last day is before the first.");
  const noShop = !isNumber && t("There is no such shop.");
  const isComplete = isNumber && from !== "" && from <= to;

  const field = (name: keyof typeof values) => ({
    value: values[name],
    disabled: save.busy,
    set: (value: string) => {
      setTyped({ ...typed, [name]: value });
      save.reset();
    },
  });
  const save = useTask(async (format: "csv" | "json") => {
    const request = { merchant: Number(shop), period: `${from}..${to}`, timeZone };
    const sales = storedSales(network, request.merchant);
    const saved = await readStatement({ rpc: live.rpc, network }, { ...request, sales });
    saveFile(statementFile(saved, format === "csv" ? "excel" : format));
    return saved;
  });
  return (
    <details>
      <summary>{t("Export a statement")}</summary>
      <div className="stack narrow">
        {merchant === undefined && (
          <TextField label={t("Shop number")} inputMode="numeric" problem={noShop} {...field("shop")} />
        )}
        <TextField label={t("First day")} type="date" max="9999-12-31" {...field("from")} />
        <TextField label={t("Last day")} type="date" max="9999-12-31" problem={reversed} {...field("to")} />
        <div className="input">
          <label htmlFor={id}>{t("Time zone")}</label>
          <select
            id={id}
            value={timeZone}
            onChange={(event) => field("timeZone").set(event.currentTarget.value)}
          >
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
              disabled={!isComplete || save.busy}
              onClick={() => save.run(format)}
            >
              {t("Save as {format}", { format: format.toUpperCase() })}
            </button>
          ))}
        </div>
        {save.value && <Saved statement={save.value} />}
        <ErrorNote of={save.error} outcome={t("Nothing was saved.")} />
      </div>
    </details>
  );
}

function Saved({ statement: { status, totals, rows } }: { statement: Statement }) {
  const count = rows.filter(
    ({ type, invoice, reference, currency }) =>
      type === "payment" && invoice.endsWith(DETAILS_MARK) && !reference && !currency,
  ).length;
  const notes = {
    closed: t("This period is closed."),
    open: t("This period is not over on the chain, so its statement can still change."),
  };
  return (
    <p className={status === "closed" && count === 0 ? "note good" : "note warn"} role="status">
      {t("{paid} USDM were paid, and {refunded} refunded.", {
        paid: formatExact(BigInt(totals.paid), 6),
        refunded: formatExact(BigInt(totals.refunded), 6),
      })}{" "}
      {notes[status]}{" "}
      {count > 0 &&
        t(
          "Payments without a price or reference: {count}. Only the till that charged them has those, so export there too.",
          { count },
        )}
    </p>
  );
}
