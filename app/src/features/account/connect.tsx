import { useState } from "react";
import { rich, t } from "../../i18n";
import { useApp, useWallet } from "../../state/hooks";
import { Sheet } from "../../ui/sheet";
import type { Wallet } from "../../wallet/link";
import { isHandheld, KeplrLink } from "./keplr-link";
import { TestAccounts } from "./test-accounts";

export const connectLabel = (wallet: Wallet): string =>
  wallet.state === "asking" ? t("Open {wallet}", { wallet: wallet.wallet }) : t("Connect wallet");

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
    <Choice />
  </Sheet>
);

function Choice() {
  const { link, network } = useApp();
  const wallet = useWallet();
  const found = link.found();
  return (
    <div className="stack">
      {found.map((name) => (
        <button
          key={name}
          type="button"
          className="button quiet wide"
          onClick={() => void link.connect(name)}
        >
          {name}
        </button>
      ))}
      {found.length === 0 && isHandheld() && (
        <>
          <KeplrLink />
          <p className="dim">{t("With another wallet, open this page in the browser of its app.")}</p>
        </>
      )}
      {found.length === 0 && !isHandheld() && (
        <p>
          {rich("No wallet was found in this browser. <link>Get Keplr</link>, then reload this page.", {
            // biome-ignore lint/a11y/useAnchorContent: the text supplies it
            link: <a href="https://www.keplr.app/get" rel="noreferrer" target="_blank" />,
          })}
        </p>
      )}
      {network.file.network_type === "devnet" && <TestAccounts />}
      {wallet.state === "refused" && (
        <p className="note bad" role="alert">
          <b>{t("{wallet} could not be connected.", { wallet: wallet.wallet })}</b> {wallet.reason}
        </p>
      )}
    </div>
  );
}
