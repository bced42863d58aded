import { type ReactNode, useEffect, useMemo, useRef, useState } from "preact/compat";
import { t } from "../../i18n";
import { useApp } from "../../state/hooks";
import { useCheckedBackup } from "../../wallet/passkey/backed-up";
import { withWayOut } from "../../wallet/passkey/error";
import { hasRecentProof, noteProof } from "../../wallet/passkey/proof";
import { recoveryPhrase } from "../../wallet/passkey/wallet";

/** Holds back an invitation to send money until a backup or the passkey shows that the user could spend it. */
export function PasskeyCheck({ children }: { children: ReactNode }) {
  const app = useApp();
  const { link, network } = app.home ?? app;
  const account = link.wallet.state === "connected" ? link.wallet.account : undefined;
  const address = account?.address ?? "";
  const isRecent = useMemo(() => hasRecentProof(address), [address]);
  const [proved, setProved] = useState<string>();
  const [error, setError] = useState<Error>();
  const isSafe = useCheckedBackup(address) || isRecent || proved === address || account?.wallet !== "Passkey";
  const asked = useRef("");
  const ask = (): void => {
    asked.current = address;
    setError(undefined);
    recoveryPhrase(network, address).then(() => {
      noteProof(address);
      setProved(address);
    }, setError);
  };
  useEffect(() => {
    if (!isSafe && asked.current !== address) ask();
  });
  if (isSafe) return children;
  return (
    <div className="stack">
      <p>
        {t(
          "This wallet has no verified backup yet, so the app first checks that you still have its passkey.",
        )}
      </p>
      {error && (
        <>
          <p className="note bad" role="alert">
            <b>{t("Without the passkey or the 24 words, money sent to this wallet is lost.")}</b>{" "}
            {withWayOut(error)}
          </p>
          <button type="button" className="button main" onClick={ask}>
            {t("Try again")}
          </button>
        </>
      )}
    </div>
  );
}
