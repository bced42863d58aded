import { useState } from "react";
import { capitalize } from "../../chain/words";
import { rich, t } from "../../i18n";
import { localizeDollars } from "../../money/amount";
import { after, type Params } from "../../proposal/params";
import { changesOf, followsMigration, type Reading, type Row } from "../../proposal/read";
import { useCurrentParams } from "./use-reading";

/** Descriptions in the schema start with who may send the message; here that is always the DAO. */
const withoutSender = (text: string) =>
  capitalize(text.replace(/^(Owner|The DAO|DAO only|Owner or guardian|Guardian)(: |\.$)/, ""));

type Props = {
  reading: Reading;
  /** The messages of the same proposal that come first. */
  earlier: Reading[];
  /** Whether it may still be executed. Only then do today's parameters say what it changes. */
  open: boolean;
};

/** What one message of a proposal does. */
export function Message({ reading, earlier, open }: Props) {
  const [raw, show] = useState(false);
  const contract = reading.change?.contract;
  const now = useCurrentParams(open ? contract : undefined);
  return (
    <li className="message">
      <h3>
        {earlier.length + 1}. <Title of={reading} />
      </h3>
      {followsMigration(reading, earlier) && (
        <p className="note bad">
          {rich(
            "<b>The new code may read this differently.</b> An earlier message migrates a contract that this one calls.",
          )}
        </p>
      )}
      <Body of={reading} before={now && after(now, changesOf(earlier, contract))} />
      {!reading.undecoded && (
        <>
          <button type="button" className="plain" aria-expanded={raw} onClick={() => show(!raw)}>
            {raw ? t("Hide the raw message") : t("Show the raw message")}
          </button>
          {raw && <code className="raw">{reading.raw}</code>}
        </>
      )}
    </li>
  );
}

const Title = ({ of: { title, target } }: { of: Reading }) => (
  <>
    {title} {target !== undefined && <span className="dim">{t("in {target}", { target })}</span>}
  </>
);

type Compared = { before?: Params | undefined };

function Body({ of: { doc, rows, undecoded, raw, change }, before }: Compared & { of: Reading }) {
  const kept = rows.filter(
    ({ param, text }) => change?.whole && param !== undefined && before?.get(param) === text,
  );
  return (
    <>
      {doc !== undefined && <p className="dim">{localizeDollars(withoutSender(doc))}</p>}
      {undecoded && (
        <>
          <p className="note bad">
            {rich(
              "<b>This cannot be decoded.</b> {reason} It may still execute, and may not do what it appears to.",
              {
                reason: undecoded.reason,
              },
            )}
          </p>
          <code className="raw">{raw}</code>
        </>
      )}
      <Rows rows={rows.filter((row) => !kept.includes(row))} before={before} />
      {kept.length > 0 && (
        <details>
          <summary>
            {t("It replaces all parameters, {count} of them with the same value", { count: kept.length })}
          </summary>
          <Rows rows={kept} />
        </details>
      )}
      {change?.whole === false && <p className="dim">{t("All other parameters stay as they are.")}</p>}
    </>
  );
}

function Rows({ rows, before }: Compared & { rows: Row[] }) {
  if (rows.length === 0) return null;
  return (
    <dl className="changes">
      {rows.map(({ label, name, doc, text, param, ignored, warning, inner }) => (
        <div key={name ?? label}>
          <dt>
            <b>{label}</b> {name !== undefined && <code className="dim">{name}</code>}
            {doc !== undefined && <span>{localizeDollars(doc)}</span>}
          </dt>
          {inner ? (
            <dd className="inner">
              <h4>
                <Title of={inner} />
              </h4>
              <Body of={inner} />
            </dd>
          ) : (
            <dd>
              {param !== undefined && before?.has(param) && (
                <span className="dim">{before.get(param)} → </span>
              )}
              {ignored || text.startsWith('"') ? <code>{text}</code> : <b>{text}</b>}
            </dd>
          )}
          {ignored && (
            <dd className="note bad">
              {t("Ignored: there is no such field.")}
              {ignored.nearest && ` ${t("The nearest name is {nearest}.", { nearest: ignored.nearest })}`}
            </dd>
          )}
          {warning && <dd className="note bad">{warning}</dd>}
        </div>
      ))}
    </dl>
  );
}
