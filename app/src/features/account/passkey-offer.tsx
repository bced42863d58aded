import { Suspense, useState } from "preact/compat";
import { rich, t } from "../../i18n";
import { AppContext, useApp } from "../../state/hooks";
import { useHref } from "../../state/use-href";
import { CopyButton } from "../../ui/copy-button";
import { rescueFocus } from "../../ui/focus";
import { isHandheld } from "../../ui/handheld";
import { lazy } from "../../ui/lazy";
import { useTask } from "../../ui/use-task";
import { draftOf, dropDraft } from "../../wallet/passkey/draft";
import { PasskeyError } from "../../wallet/passkey/error";
import type { Doubt, Locked } from "../../wallet/passkey/open";
import { CURRENT, readPasskey } from "../../wallet/passkey/store";
import { askPasskey, beginWallet, obstacle } from "../../wallet/passkey/webauthn";
import { ErrorNote } from "../figures/error-note";
import { KeplrOffer } from "./keplr-offer";
import { Unfinished } from "./unfinished";

const Restore = lazy(() => import("./restore"));
const UnexpectedAccount = lazy(() => import("./unexpected-account"));

/** Creates, opens or restores a passkey wallet. A browser without another wallet is offered Keplr in second place. */
export function PasskeyOffer() {
  const app = useApp();
  const home = app.home ?? app;
  const { link, live, network } = home;
  const [creating, setCreating] = useState(false);
  const [step, setStep] = useState<Doubt | Locked | "lost">();
  const opened = (): Promise<void> => link.connect("Passkey").then(() => rescueFocus());
  // The first prompt does not wait for the script, because browsers want it to follow the tap.
  const {
    busy: asking,
    error,
    run: open,
  } = useTask(async (way: "create" | "choose") => {
    setCreating(way === "create");
    const [use, { openPasskey, usageOf }] = await Promise.all([
      way === "create" ? beginWallet() : askPasskey(),
      import("../../wallet/passkey/open"),
    ]);
    const opening = await openPasskey(network.file, use, (address) => usageOf(live, network, address));
    if (opening.outcome === "open") await opened();
    else setStep(opening);
  });
  const blocked = obstacle();
  const quiet = link.found().length > 0;
  const keplr = !quiet && <KeplrOffer />;
  if (blocked) {
    return (
      <>
        <Unavailable why={blocked} quiet={quiet} />
        {keplr}
      </>
    );
  }

  const restore = (): void => setStep("lost");
  if (step !== undefined) {
    const exits = { opened, back: () => setStep(undefined) };
    return (
      <Suspense
        fallback={
          <p className="passkey-step" role="status">
            {t("Loading")}
          </p>
        }
      >
        <AppContext value={home}>
          {step !== "lost" && "passkey" in step ? (
            <UnexpectedAccount doubt={step} restore={restore} {...exits} />
          ) : (
            <Restore locked={step === "lost" ? undefined : step} {...exits} />
          )}
        </AppContext>
      </Suspense>
    );
  }

  const startOver = (): void => {
    dropDraft("derived");
    void open("create");
  };
  const draft = draftOf("derived");
  const hadWallet = readPasskey(CURRENT) !== undefined;
  const isNew = draft !== undefined || !hadWallet;
  const look = (likely: boolean): string => (likely && !quiet ? "button main" : "button quiet");
  const reason = error instanceof PasskeyError ? error.reason : undefined;
  return (
    <>
      <button type="button" className={look(isNew)} disabled={asking} onClick={() => open("create")}>
        {t("Create a wallet")}
      </button>
      {draft && !asking ? (
        <Unfinished draft={draft} startOver={startOver} />
      ) : (
        <p className="dim small">
          {rich(
            "It uses a passkey: your fingerprint, face or PIN. You will be asked twice. It works only on the site <b>{host}</b>, so keep just spending money in it.",
            { host: location.hostname },
          )}
        </p>
      )}
      {keplr}
      <button type="button" className={look(!isNew)} disabled={asking} onClick={() => open("choose")}>
        {t("I already have a passkey")}
      </button>
      {!(creating && draft && reason === "unused") && (
        <ErrorNote of={error} outcome={t("No wallet was opened.")}>
          {(reason === "unsupported" || reason === "unsteady") && t("You can use Keplr instead.")}
          {reason === "unused" && !creating && t("If it is lost, your 24 words restore the wallet.")}
        </ErrorNote>
      )}
      <button type="button" className="button quiet" disabled={asking} onClick={restore}>
        {t("I lost my passkey")}
      </button>
      {!quiet && !draft && !hadWallet && (reason === "unsupported" || reason === "unused") && (
        <LeaveChatApp />
      )}
    </>
  );
}

/** The browser inside a chat app either lacks passkeys, or refuses them as if the user had canceled. */
function LeaveChatApp() {
  const href = useHref();
  if (!isHandheld()) return null;
  return (
    <>
      <p className="note">
        {rich(
          "<b>Inside a chat app? Open this page in your browser.</b> Use that app's menu, or paste the link into Safari or Chrome.",
        )}
      </p>
      <CopyButton text={href}>{t("Copy the link")}</CopyButton>
    </>
  );
}

function Unavailable({ why, quiet }: { why: PasskeyError; quiet: boolean }) {
  const url = new URL(useHref());
  if (["127.0.0.1", "[::1]"].includes(url.hostname)) {
    url.hostname = "localhost";
    return (
      <p className="note">
        {t("A passkey wallet needs a host name.")} <a href={url.href}>{t("Continue on localhost")}</a>
      </p>
    );
  }
  if (why.reason === "unsupported" && !quiet && isHandheld()) {
    return (
      <>
        <p>{why.message}</p>
        <LeaveChatApp />
      </>
    );
  }
  return (
    <p className="note">
      {why.message} {t("You can use Keplr instead.")}
    </p>
  );
}
