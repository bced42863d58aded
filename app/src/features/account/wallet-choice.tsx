import { useState } from "preact/compat";
import { t } from "../../i18n";
import { useApp, useWallet } from "../../state/hooks";
import { rescueFocus } from "../../ui/focus";
import { useTask } from "../../ui/use-task";
import type { WalletName } from "../../wallet/keplr";
import { ErrorNote } from "../figures/error-note";
import { PasskeyOffer } from "./passkey-offer";
import { TestAccounts } from "./test-accounts";

/** Every wallet that a visitor can connect, or get. */
export default function WalletChoice() {
  const { link, network } = useApp();
  const wallet = useWallet();
  const found = link.found();
  const { run: connect } = useTask((name: WalletName) => link.connect(name));
  const [wantsPasskey, setWantsPasskey] = useState(found.length === 0);
  const offerPasskey = (): void => {
    setWantsPasskey(true);
    rescueFocus();
  };
  return (
    <div className="stack">
      {found.map((name) => (
        <button key={name} type="button" className="button main" onClick={() => connect(name)}>
          {name}
        </button>
      ))}
      {wantsPasskey ? (
        <PasskeyOffer />
      ) : (
        <button type="button" className="button quiet" onClick={offerPasskey}>
          {t("Use a passkey")}
        </button>
      )}
      {network.file.network_type === "devnet" && <TestAccounts />}
      {wallet.state === "refused" && (
        <ErrorNote
          of={wallet.cause}
          outcome={t("{wallet} could not be connected.", { wallet: wallet.wallet })}
        />
      )}
    </div>
  );
}
