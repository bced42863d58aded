import { findRefusal, type Transaction, usedItsSequence } from "mars-sdk";
import { fromHex, toBase64 } from "mars-sdk/wire";
import { useState } from "preact/compat";
import { useParams } from "wouter-preact";
import { explain } from "../actions/explain";
import { describe } from "../chain/describe";
import { lastBlockOf, paidListing } from "../chain/listings";
import { blockTime } from "../chain/past";
import { useReader } from "../features/activity/use-reader";
import { useDropNames } from "../features/distribution/use-drops";
import { Answer } from "../features/figures/answer";
import { Json } from "../features/figures/source";
import { Receipt } from "../features/forms/receipt";
import { t } from "../i18n";
import { formatCount } from "../money/amount";
import { formatTime } from "../money/time";
import { useAccount, useApp, useLoad, useNow, useTestChain, useTitle } from "../state/hooks";
import { Missing } from "../ui/missing";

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
  const missing = (
    <Missing title={t("This node does not know the transaction")} href="/activity">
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
  const { network } = useApp();
  const now = useNow();
  const you = useAccount()?.address;
  const { hash, height, time, tx_result: result } = found;
  const drops = useDropNames(result.events);
  const { isOwn, told } = useReader(you)(result.events, drops);
  // Of another's transaction, `told` may be only the reader's part.
  const isTold = describe(network, result.events, you, drops).map((each) => isOwn || told.includes(each));
  const rest = describe(network, result.events, undefined, drops).filter(
    (each, at) => !isTold[at] && !told.includes(each),
  );
  const refusal = result.code ? findRefusal(result.log) : undefined;
  const isPaid = usedItsSequence(result);
  const lastBlock = lastBlockOf(found);
  const failed = isPaid ? t("Failed: nothing was changed") : t("Outcome not confirmed");
  const why = refusal && explain(refusal, now);
  return (
    <article className="page">
      <section>
        <p className="dim">
          {time === null ? t("This node no longer has the date") : formatTime(time, now)} ·{" "}
          {t("Block {height}", { height: formatCount(Number(height)) })}
          {result.gas_used && ` · ${t("{count} gas", { count: formatCount(Number(result.gas_used)) })}`}
        </p>
        <h1>{result.code ? failed : (told[0] ?? t("Done"))}</h1>
        {!isPaid && (
          <p>
            {t(
              "This block refused the transaction without a fee, but another block can include it too. Sending it again could pay twice.",
            )}{" "}
            {lastBlock > 0 && t("Its last valid block is {height}.", { height: formatCount(lastBlock) })}
          </p>
        )}
        {told.slice(1).map((sentence) => (
          <p key={sentence}>{sentence}.</p>
        ))}
        {rest.map((sentence) => (
          <p key={sentence} className="dim">
            {sentence}.
          </p>
        ))}
        {result.code > 0 && (
          <p className="note bad">
            {why ? (
              <>
                <b>{why.problem}</b> {why.advice}
              </>
            ) : (
              result.log
            )}
          </p>
        )}
        <div className="slip stack receipt">
          <Receipt events={result.events} withSender />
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
  const [steps, set] = useState<unknown>();
  if (!test) return null;
  const read = () =>
    live.rpc.call("dev_trace", { hash }).then(set, (error: Error) => set({ error: error.message }));
  return (
    <section>
      <button type="button" className="button quiet" onClick={() => void read()}>
        {t("Show the trace")}
      </button>
      {steps !== undefined && <Json of={steps} name={t("Trace")} />}
    </section>
  );
}
