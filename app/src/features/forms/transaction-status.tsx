import type { AssetAmount } from "mars-sdk";
import { Suspense } from "preact/compat";
import { explainFailure } from "../../actions/explain";
import { formatAmount } from "../../actions/preview";
import { listOf, rich, t } from "../../i18n";
import { formatExact } from "../../money/amount";
import { useLive, useNow } from "../../state/hooks";
import { lazy, NotLoaded } from "../../ui/lazy";
import { Problem } from "../../ui/problem";
import { Steps } from "../../ui/steps";
import { useTask } from "../../ui/use-task";
import type { Failure } from "../../wallet/failure";
import { isElsewhere, type Progress } from "../../wallet/transactions";
import { FeeHelp } from "../account/fee-help";
import { Reference } from "./reference";

export { busy } from "../../wallet/transactions";

// shell.tsx has both loaded before anything is signed.
const Done = lazy(() => import("./done"));
const RaiseFee = lazy(() => import("./raise-fee"));

const NAMES = [t("Check"), t("Confirm in your wallet"), t("Wait for a block"), t("Done")];
const PLACE = { queued: 0, checking: 0, signing: 1, unsigned: 1, waiting: 2 };

/** Progress of a transaction, and then what it did or why it failed. `earlier`: its form now holds another one. */
export function TransactionStatus({ step, earlier = false }: { step: Progress; earlier?: boolean }) {
  return (
    <div className="tx-status">
      {(earlier || step.resumed) && (
        <p className="note warn">
          {step.displacing && <b>{t("What you confirmed in this tab was not sent.")} </b>}
          {t("This is an earlier transaction, or one from another tab:")}
        </p>
      )}
      {step.stage === "done" && step.lookalike && (
        <p className="note warn">
          {t("An equal transaction from another tab or device took its place. Only that one went through:")}
        </p>
      )}
      <Stage step={step} />
    </div>
  );
}

function Stage({ step }: { step: Progress }) {
  const { connection } = useLive();
  if (step.stage === "failed") return <Failed why={step.why} hash={step.hash} tried />;
  if (step.stage === "done") {
    return (
      <Suspense fallback={<Steps names={NAMES} at={3} />}>
        <Done step={step} />
      </Suspense>
    );
  }
  const isUnclear = step.stage === "waiting" && (step.unclear || step.resumed || connection === "lost");
  const amounts = (step.sums ?? []).map(
    ({ amount, decimals, symbol }) => `${formatExact(BigInt(amount), decimals)} ${symbol}`,
  );
  return (
    <div className="tx-status" role="status">
      {(step.resumed || isUnclear) && amounts.length > 0 && (
        <p>
          <b>{t("Amount: {amount}", { amount: listOf(amounts) })}</b>
        </p>
      )}
      <Steps names={NAMES} at={PLACE[step.stage]} />
      {isElsewhere(step) && (
        <p className="note">{t("Another tab is handling it. Continue there, or close that tab.")}</p>
      )}
      {step.stage === "queued" && <p className="note">{t("Waiting for your previous transaction.")}</p>}
      {step.stage === "signing" && (
        <p className="dim">{t("The network fee is {fee}.", { fee: formatAmount(step.fee) })}</p>
      )}
      {step.stage === "waiting" && step.raise && (
        <Suspense fallback={null}>
          <RaiseFee raise={step.raise} />
        </Suspense>
      )}
      {step.stage === "waiting" && isUnclear && (
        <p className="note">
          {step.late
            ? rich("<b>Not found yet, but it may have gone through.</b> Resending it cannot pay twice.")
            : rich(
                "<b>Looking for it.</b> The node has not confirmed your transaction. Do not send it again.",
              )}{" "}
          <span className="address">{step.hashes.join(" ")}</span>
        </p>
      )}
      {step.stage === "waiting" && step.resend && <Resend resend={step.resend} />}
      {step.stage === "waiting" && step.needsReload && <NotLoaded />}
    </div>
  );
}

type FailedProps = {
  why: Failure;
  hash?: string | undefined;
  tried?: boolean;
  /** What the account needs besides the fee. */
  pays?: AssetAmount[] | undefined;
};

/** Why a transaction failed, or would if it were `tried`. */
export function Failed({ why, hash, tried = false, pays }: FailedProps) {
  const now = useNow();
  const unsent = t("Nothing was sent. You can try again.");
  if (why.kind === "no fee") return <FeeHelp pays={pays} />;
  if (why.kind === "not loaded") return <NotLoaded detail={unsent} />;
  const words = explainFailure(why, now, hash === undefined ? unsent : undefined);
  if (why.kind === "worded") words.advice = unsent;
  if (why.kind === "other")
    words.problem = tried ? t("The transaction failed.") : t("This transaction would fail.");
  return (
    <Problem of={words}>
      {hash !== undefined && (
        <>
          {t("It cost only the network fee.")} <Reference hash={hash}>{t("Show the transaction")}</Reference>
        </>
      )}
    </Problem>
  );
}

function Resend({ resend }: { resend: () => Promise<unknown> }) {
  const { busy, error, run } = useTask(resend);
  const failure = { problem: t("Resending failed."), advice: t("The app keeps looking for it.") };
  return (
    <>
      {error !== undefined && <Problem of={{ ...failure, details: String(error) }} />}
      <button type="button" className="button quiet" disabled={busy} onClick={run}>
        {t("Resend it")}
      </button>
    </>
  );
}
