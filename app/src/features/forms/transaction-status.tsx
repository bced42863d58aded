import { Suspense } from "preact/compat";
import { type Explanation, explain } from "../../actions/explain";
import { formatAmount } from "../../actions/preview";
import { rich, t } from "../../i18n";
import { useNow } from "../../state/hooks";
import { lazy, NotLoaded } from "../../ui/lazy";
import { Steps } from "../../ui/steps";
import type { Failure } from "../../wallet/failure";
import type { Progress } from "../../wallet/transactions";
import { FeeHelp } from "../account/fee-help";
import { Reference } from "./reference";

export { busy } from "../../wallet/transactions";

// shell.tsx has both loaded before anything is signed.
const Done = lazy(() => import("./done"));
const RaiseFee = lazy(() => import("./raise-fee"));

const NAMES = [t("Check"), t("Confirm in your wallet"), t("Wait for a block"), t("Done")];
const PLACE = { queued: 0, checking: 0, signing: 1, waiting: 2 };

/** Progress of a transaction, and then what it did or why it failed. */
export function TransactionStatus({ step }: { step: Progress }) {
  if (step.stage === "failed") return <Failed why={step.why} hash={step.hash} tried />;
  if (step.stage === "done") {
    return (
      <Suspense fallback={<Steps names={NAMES} at={3} />}>
        <Done step={step} />
      </Suspense>
    );
  }
  return (
    <div role="status">
      <Steps names={NAMES} at={PLACE[step.stage]} />
      {step.stage === "queued" && <p className="note">{t("Waiting for your previous transaction.")}</p>}
      {step.stage === "signing" && (
        <p className="dim">{t("The network fee is {fee}.", { fee: formatAmount(step.fee) })}</p>
      )}
      {step.stage === "waiting" && step.raise && (
        <Suspense fallback={null}>
          <RaiseFee raise={step.raise} />
        </Suspense>
      )}
      {step.stage === "waiting" && step.unclear && (
        <p className="note">
          {step.late
            ? rich("<b>Not found yet, but it may have gone through.</b> Sending it again could pay twice.")
            : rich(
                "<b>Looking for it.</b> The node has not confirmed your transaction. Do not send it again.",
              )}{" "}
          <span className="address">{step.hashes.join(" ")}</span>
        </p>
      )}
      {step.stage === "waiting" && step.needsReload && <NotLoaded />}
    </div>
  );
}

type FailedProps = { why: Failure; hash?: string | undefined; tried?: boolean };

/** Why a transaction failed, or would if it were `tried`. */
export function Failed({ why, hash, tried = false }: FailedProps) {
  const now = useNow();
  if (why.kind === "no fee") return <FeeHelp />;
  if (why.kind === "not loaded") return <NotLoaded detail={t("Nothing was sent. You can try again.")} />;
  const { problem, advice } = inWords(why, now, tried);
  return (
    <div className="note bad" role="alert">
      <b>{problem}</b> {advice}{" "}
      {hash !== undefined && <Reference hash={hash}>{t("Show the transaction")}</Reference>}
    </div>
  );
}

function inWords(
  why: Exclude<Failure, { kind: "no fee" | "not loaded" }>,
  now: number,
  tried: boolean,
): Explanation {
  const advice = t("Nothing was sent. You can try again.");
  switch (why.kind) {
    case "refused":
      return explain(why.refusal, now, why.contract);
    case "declined":
      return { problem: t("You declined in the wallet."), advice };
    case "passkey":
      return { problem: why.text, advice };
    case "unreachable":
      return { problem: t("The node cannot be reached."), advice };
    case "wrong chain":
      return { problem: t("The node runs another chain."), advice };
    case "account changed":
      return { problem: t("Your wallet has switched to another account."), advice };
    case "expired":
      return { problem: t("The transaction expired before it reached a block."), advice };
    case "busy":
      return { problem: t("An earlier transaction of yours is still waiting for its block."), advice };
    case "fee too low":
      return { problem: t("The node asks for a higher network fee."), advice };
    case "replaced":
      return {
        problem: t("Another of your transactions replaced it."),
        advice: t("This one had no effect."),
      };
    case "no funds":
      return {
        problem: t("Your balance is too low."),
        advice: t("It must cover the most that this can cost, including the slippage tolerance."),
      };
    case "other":
      return {
        problem: tried ? t("The transaction failed.") : t("This transaction would fail."),
        advice: why.text,
      };
  }
}
