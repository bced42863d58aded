import { useState } from "react";
import { rich, t } from "../../i18n";
import { useApp } from "../../state/hooks";
import { useHref } from "../../state/use-href";
import { PasskeyError } from "../../wallet/passkey/error";
import { choosePasskey, hadPasskey } from "../../wallet/passkey/wallet";
import { askPasskey, createPasskey, obstacle, type Use } from "../../wallet/passkey/webauthn";

/** Creates a passkey wallet, or opens one. `quiet`: the browser has another wallet, which comes first. */
export function PasskeyOffer({ quiet = false }: { quiet?: boolean }) {
  const app = useApp();
  const { link, network } = app.home ?? app;
  const [asking, setAsking] = useState(false);
  const [error, setError] = useState<Error>();
  const blocked = obstacle();
  if (blocked) return <Unavailable why={blocked} />;
  const look = (likely: boolean): string => (likely && !quiet ? "button main" : "button quiet");
  const open = (first: Promise<Use>): void => {
    setAsking(true);
    setError(undefined);
    choosePasskey(network, first)
      .then(() => link.connect("Passkey"), setError)
      .finally(() => setAsking(false));
  };
  return (
    <>
      <button
        type="button"
        className={look(!hadPasskey())}
        disabled={asking}
        onClick={() => open(createPasskey())}
      >
        {t("Create a wallet")}
      </button>
      <p className="dim small">
        {rich(
          "It uses a passkey: your fingerprint, face or PIN. You will be asked twice. It works only on the site <b>{host}</b>, so keep just spending money in it.",
          { host: location.hostname },
        )}
      </p>
      <button
        type="button"
        className={look(hadPasskey())}
        disabled={asking}
        onClick={() => open(askPasskey())}
      >
        {t("I already have a passkey")}
      </button>
      {error && (
        <p className="note bad" role="alert">
          <b>{t("No wallet was opened.")}</b> {error.message}{" "}
          {!(error instanceof PasskeyError && error.reason === "unused") && t("You can use Keplr instead.")}
        </p>
      )}
    </>
  );
}

function Unavailable({ why }: { why: PasskeyError }) {
  const url = new URL(useHref());
  if (!["127.0.0.1", "[::1]"].includes(url.hostname)) {
    return (
      <p className="note">
        {why.message} {t("You can use Keplr instead.")}
      </p>
    );
  }
  url.hostname = "localhost";
  return (
    <p className="note">
      {t("A passkey wallet needs a host name.")} <a href={url.href}>{t("Continue on localhost")}</a>
    </p>
  );
}
