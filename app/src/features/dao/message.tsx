import { useState } from "preact/compat";
import { capitalize } from "../../chain/words";
import { rich, t } from "../../i18n";
import { localizeDollars } from "../../money/amount";
import { followsMigration, type Reading, type Row, rowsFor } from "../../proposal/read";
import { DropArt } from "../distribution/drop-art";
import { ChainProposal, NotSimulated } from "./chain-proposal";
import { Checksum } from "./checksum";
import { RecipientWarnings } from "./recipient-warnings";
import { useCompared } from "./use-reading";

/** Descriptions in the schema start with who may send the message; here that is always the DAO. */
const withoutSender = (text: string) =>
  capitalize(text.replace(/^(Owner|The DAO|DAO only|Owner or guardian|Guardian)(: |\.$)/, ""));

type Props = {
  reading: Reading;
  /** The messages of the same proposal that come first. */
  earlier: Reading[];
  /** Whether it may still be executed. */
  open: boolean;
};

/** What one message of a proposal does. */
export function Message({ reading, earlier, open }: Props) {
  const [raw, show] = useState(false);
  const compared = useCompared([...earlier, reading], open).at(-1) ?? reading;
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
      <RecipientWarnings of={[reading]} />
      <Body of={compared} />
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

function Body({ of: { doc, rows, undecoded, raw, change, ballot, submits, code } }: { of: Reading }) {
  const kept = rows.filter(({ before, text }) => change?.whole && before === text);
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
          {raw !== "" && <code className="raw">{raw}</code>}
        </>
      )}
      <Rows rows={rows.filter((row) => !kept.includes(row))} />
      {code !== undefined && <Checksum code={code} />}
      {kept.length > 0 && (
        <details>
          <summary>
            {t("It replaces all parameters, {count} of them with the same value", { count: kept.length })}
          </summary>
          <Rows rows={kept.map((row) => ({ ...row, before: undefined }))} />
        </details>
      )}
      {change?.whole === false && <p className="dim">{t("All other parameters stay as they are.")}</p>}
      {ballot && <ChainProposal {...ballot} show={(messages) => <Rows rows={rowsFor(messages)} />} />}
      {submits && <NotSimulated />}
    </>
  );
}

function Rows({ rows }: { rows: Row[] }) {
  if (rows.length === 0) return null;
  return (
    <dl className="changes">
      {rows.map(({ label, name, doc, text, before, ignored, warning, inner, art }) => (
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
          ) : art ? (
            <dd className="inner">
              <DropArt art={art} source={text} />
            </dd>
          ) : (
            <dd>
              {before !== undefined && <span className="dim">{before} → </span>}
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
