import type { Transaction } from "mars-sdk";
import { fromHex, toBase64 } from "mars-sdk/wire";
import { useParams } from "wouter-preact";
import { explainError } from "../actions/explain";
import { lastBlockOf, paidListing } from "../chain/listings";
import { blockTime } from "../chain/past";
import { summaryOf } from "../features/activity/entry";
import { useRecord } from "../features/activity/use-reader";
import { Answer } from "../features/figures/answer";
import { ErrorNote } from "../features/figures/error-note";
import { Json } from "../features/figures/source";
import { Receipt } from "../features/forms/receipt";
import { t } from "../i18n";
import { formatCount } from "../money/amount";
import { formatTime } from "../money/time";
import { useAccount, useApp, useLoad, useNow, useTestChain, useTitle } from "../state/hooks";
import { Missing } from "../ui/missing";
import { Details, Problem } from "../ui/problem";
import { useTask } from "../ui/use-task";

type Found = Transaction & { time: number | null };

export default function Page() {
  const hash = useParams<{ hash: string }>().hash.toUpperCase();
  useTitle(t("Transaction"));
  const { live } = useApp();
  const valid = /^[\dA-F]{64}$/.test(hash);
  const read = async (): Promise<Found> => {
    const listed = await live.rpc.call<Transaction>("tx", { hash: toBase64(fromHex(hash)), prove: false });
    const found = await paidListing(live, listed);
    return { ...found, time: await blockTime(live, Number(found.height)) };
  };
  const answer = useLoad(["transaction", hash], valid ? read : undefined);
  const detail = t("It may still have gone through, because a node's index can lag or have gaps.");
  const missing = (
    <Missing title={t("This node does not know the transaction")} detail={valid && detail} href="/activity">
      {t("Activity")}
    </Missing>
  );
  if (!valid) return missing;
  return (
    <Answer of={answer} missing={missing} height="24rem">
      {(found) => <Told found={found} />}
    </Answer>
  );
}

function Told({ found }: { found: Found }) {
  const now = useNow();
  const { hash, height, time, tx_result: result } = found;
  const record = useRecord(found, useAccount()?.address);
  const { outcome, actions, others, called } = record;
  const lastBlock = lastBlockOf(found);
  return (
    <article className="page">
      <section>
        <p className="dim">
          {time === null ? t("This node no longer has the date") : formatTime(time, now)} ·{" "}
          {t("Block {height}", { height: formatCount(Number(height)) })}
          {result.gas_used && ` · ${t("{count} gas", { count: formatCount(Number(result.gas_used)) })}`}
        </p>
        <h1>{outcome === "done" ? (actions[0] ?? t("Done")) : summaryOf(record)}</h1>
        {outcome === "unconfirmed" && (
          <p>
            {t(
              "This block refused the transaction without a fee, but another block can include it too. Sending it again could pay twice.",
            )}{" "}
            {lastBlock > 0 && t("Its last valid block is {height}.", { height: formatCount(lastBlock) })}
          </p>
        )}
        {actions.slice(outcome === "done" ? 1 : actions.length).map((sentence) => (
          <p key={sentence}>{sentence}.</p>
        ))}
        {others.map((sentence) => (
          <p key={sentence} className="dim">
            {sentence}.
          </p>
        ))}
        {outcome === "failed" && (
          <Problem of={explainError(result.log, now, called)}>{t("It cost only the network fee.")}</Problem>
        )}
        {outcome === "unconfirmed" && <Details of={result.log} />}
        <div className="slip stack receipt">
          <Receipt of={record} withSender />
          <p>
            <span className="dim">{t("Transaction")}</span> <span className="address">{hash}</span>
          </p>
        </div>
      </section>
      <Trace hash={hash} />
      <details>
        <summary>{t("Raw events")}</summary>
        <Json of={result.events} name={t("Raw events")} />
      </details>
    </article>
  );
}

/** Trace of the transaction; test chains only. */
function Trace({ hash }: { hash: string }) {
  const { live } = useApp();
  const test = useTestChain();
  const { value: steps, error, busy, run } = useTask(() => live.rpc.call("dev_trace", { hash }));
  if (!test) return null;
  return (
    <section>
      <button type="button" className="button quiet" disabled={busy} onClick={run}>
        {t("Show the trace")}
      </button>
      <ErrorNote of={error} />
      {steps !== undefined && <Json of={steps} name={t("Trace")} />}
    </section>
  );
}
