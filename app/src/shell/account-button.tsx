import { useState } from "preact/compat";
import { connectLabel, WalletSheet } from "../features/account/connect";
import { t } from "../i18n";
import { useAccount, useWallet } from "../state/hooks";
import { lazy } from "../ui/lazy";
import { Sheet } from "../ui/sheet";

const YourAccount = lazy(() => import("./your-account"));

/** The connected account, or the way to connect one. Both are one button, so that it keeps the focus. */
export function AccountButton() {
  const wallet = useWallet();
  const [open, set] = useState<"choice" | "account">();
  const connected = wallet.state === "connected";
  return (
    <>
      <button
        type="button"
        className={connected ? "button quiet account" : "button quiet"}
        disabled={wallet.state === "asking"}
        onClick={() => set(connected ? "account" : "choice")}
      >
        {connected ? <Name /> : connectLabel(wallet)}
      </button>
      {open === "account" && connected && (
        <Sheet title={t("Your account")} close={() => set(undefined)}>
          <YourAccount close={() => set(undefined)} />
        </Sheet>
      )}
      {open === "choice" && !connected && <WalletSheet close={() => set(undefined)} />}
    </>
  );
}

function Name() {
  const account = useAccount();
  return (
    <>
      <span>{account?.name}</span>
      <span className="dim">…{account?.address.slice(-5)}</span>
    </>
  );
}
