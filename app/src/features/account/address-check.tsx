import { type ReactNode, useEffect, useMemo, useRef, useState } from "preact/compat";
import { t } from "../../i18n";
import { UserError } from "../../i18n/user-error";
import { useAccount, useApp } from "../../state/hooks";
import { rescueFocus } from "../../ui/focus";
import { Problem } from "../../ui/problem";
import { useTask } from "../../ui/use-task";
import { useCheckedBackup } from "../../wallet/passkey/backed-up";
import { withWayOut } from "../../wallet/passkey/error";
import { hasRecentProof, noteProof } from "../../wallet/passkey/proof";
import { recoveryPhrase } from "../../wallet/passkey/wallet";
import { OldWalletWarning, useSuccessor } from "./old-wallet-warning";

/**
 * What to show in place of the account's address, until the wallet or a backup proves that the user could spend from it.
 * `onRequest`: the user came for something else, so a prompt waits for a button.
 */
export function useAddressGate(onRequest = false): ReactNode {
  const app = useApp();
  const account = useAccount();
  const isPasskey = account?.wallet === "Passkey";
  // One passkey opens the accounts on all chains.
  const { link, network } = isPasskey ? (app.home ?? app) : app;
  const address = link.wallet.state === "connected" ? link.wallet.account.address : "";
  const isRecent = useMemo(() => hasRecentProof(address), [address]);
  const isBackedUp = useCheckedBackup(address);
  const {
    value: proved,
    error,
    run,
    reset,
  } = useTask(async (): Promise<string> => {
    if (!isPasskey) return link.currentAddress();
    await recoveryPhrase(network, address);
    noteProof(address);
    return address;
  });
  const [waits, setWaits] = useState(onRequest && (isPasskey || !link.enabled));
  const isSafe = account === undefined || proved === address || (isPasskey && (isBackedUp || isRecent));
  const successor = useSuccessor(address);
  const [insistedOn, insistOn] = useState<string>();
  const asked = useRef("");
  const ask = (): void => {
    asked.current = address;
    setWaits(false);
    // A prompt for the previous account may still be open.
    reset();
    void run();
  };
  useEffect(() => {
    if (isSafe) asked.current = "";
    else if (!waits && asked.current !== address) ask();
  });
  // The old wallet may still need money, for fees or to repay a loan.
  if (isSafe && successor && insistedOn !== address)
    return (
      <div className="stack">
        <OldWalletWarning address={address} />
        <button
          type="button"
          className="button quiet"
          onClick={() => {
            insistOn(address);
            rescueFocus();
          }}
        >
          {t("Use the old address anyway")}
        </button>
      </div>
    );
  if (isSafe) return undefined;
  const { wallet } = account;
  const button = (
    <button
      type="button"
      className={waits ? "button quiet" : "button main"}
      onClick={() => {
        ask();
        rescueFocus();
      }}
    >
      {waits ? t("Show my address") : t("Try again")}
    </button>
  );
  if (waits) return button;
  const why = withWayOut(error);
  return (
    <div className="stack">
      <p>
        {isPasskey
          ? t(
              "This wallet has no verified backup yet, so the app first checks that you still have its passkey.",
            )
          : t("The app first checks your address with {wallet}. Unlock it if it asks.", { wallet })}
      </p>
      {error !== undefined && (
        <>
          {/* Not `ErrorNote`, whose table of errors would load with the first page. */}
          <Problem
            of={{
              problem: isPasskey
                ? t("Without the passkey or the 24 words, money sent to this wallet is lost.")
                : t("{wallet} did not confirm your address.", { wallet }),
              advice: why instanceof UserError ? why.message : "",
              details: why instanceof UserError ? undefined : (why as Error).message,
            }}
          />
          {button}
        </>
      )}
    </div>
  );
}

/** Holds back an invitation to send money to the connected account. */
export function AddressCheck({ children }: { children: ReactNode }) {
  return <>{useAddressGate() ?? children}</>;
}
