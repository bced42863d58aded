import { useState } from "preact/compat";
import { t } from "../../i18n";
import { useWallet } from "../../state/hooks";
import { lazy } from "../../ui/lazy";
import { Sheet } from "../../ui/sheet";
import { isBuiltIn } from "../../wallet/keplr";
import type { Wallet } from "../../wallet/link";

const WalletChoice = lazy(() => import("./wallet-choice"));

export const connectLabel = (wallet: Wallet): string =>
  wallet.state === "asking" && !isBuiltIn(wallet.wallet)
    ? t("Open {wallet}", { wallet: wallet.wallet })
    : t("Connect wallet");

/** The button to connect a wallet. Show it only while there is no account. */
export function Connect({ className = "button quiet" }: { className?: string }) {
  const wallet = useWallet();
  const [open, set] = useState(false);
  return (
    <>
      <button
        type="button"
        className={className}
        disabled={wallet.state === "asking"}
        onClick={() => set(true)}
      >
        {connectLabel(wallet)}
      </button>
      {open && <WalletSheet close={() => set(false)} />}
    </>
  );
}

export const WalletSheet = ({ close }: { close: () => void }) => (
  <Sheet title={t("Connect a wallet")} close={close}>
    <WalletChoice />
  </Sheet>
);
