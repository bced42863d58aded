import { type ReactNode, useEffect, useRef, useState } from "preact/compat";
import { t } from "../../i18n";
import { useApp } from "../../state/hooks";
import { useBackedUp } from "../../wallet/passkey/backed-up";
import { hasRecentProof, noteProof } from "../../wallet/passkey/proof";
import { recoveryPhrase } from "../../wallet/passkey/wallet";

/** Holds back an invitation to send money until a backup or the passkey shows that the user could spend it. */
export function PasskeyCheck({ children }: { children: ReactNode }) {
  const app = useApp();
  const { link, network } = app.home ?? app;
  const account = link.wallet.state === "connected" ? link.wallet.account : undefined;
  const address = account?.address ?? "";
  const [proved, setProved] = useState(() => hasRecentProof(address));
  const [error, setError] = useState<Error>();
  const isSafe = useBackedUp(address) || proved || account?.wallet !== "Passkey";
  const asked = useRef(false);
  const ask = (): void => {
    asked.current = true;
    setError(undefined);
    recoveryPhrase(network, address).then(() => {
      noteProof(address);
      setProved(true);
    }, setError);
  };
  useEffect(() => {
    if (!isSafe && !asked.current) ask();
  });
  if (isSafe) return children;
  return (
    <div className="stack">
      <p>{t("This wallet has no backup yet, so the app first checks that you still have its passkey.")}</p>
      {error && (
        <>
          <p className="note bad" role="alert">
            <b>{t("Without the passkey or the 24 words, money sent to this wallet is lost.")}</b>{" "}
            {error.message}
          </p>
          <button type="button" className="button main" onClick={ask}>
            {t("Try again")}
          </button>
        </>
      )}
    </div>
  );
}
