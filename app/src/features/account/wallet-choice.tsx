import { t } from "../../i18n";
import { useApp, useWallet } from "../../state/hooks";
import { KeplrOffer } from "./keplr-offer";
import { PasskeyOffer } from "./passkey-offer";
import { TestAccounts } from "./test-accounts";

/** Every wallet that a visitor can connect, or get. */
export default function WalletChoice() {
  const { link, network } = useApp();
  const wallet = useWallet();
  const found = link.found();
  return (
    <div className="stack">
      {found.map((name) => (
        <button key={name} type="button" className="button main" onClick={() => void link.connect(name)}>
          {name}
        </button>
      ))}
      <PasskeyOffer quiet={found.length > 0} />
      {found.length === 0 && <KeplrOffer />}
      {network.file.network_type === "devnet" && <TestAccounts />}
      {wallet.state === "refused" && (
        <p className="note bad" role="alert">
          <b>{t("{wallet} could not be connected.", { wallet: wallet.wallet })}</b> {wallet.reason}
        </p>
      )}
    </div>
  );
}
