import { Link } from "wouter-preact";
import { AccountPreview } from "../features/account/account-preview";
import { Connect } from "../features/account/connect";
import { MoveSteps } from "../features/move/move-steps";
import { SwitchWallet } from "../features/move/switch-wallet";
import { t } from "../i18n";
import { useAccount, useTitle } from "../state/hooks";
import { addressOf } from "../wallet/passkey/open";
import { currentPasskey } from "../wallet/passkey/store";
import { relatedWallet } from "../wallet/passkey/succession";

/** Takes a restored wallet's money out of its lost passkey's reach. From the new wallet, it leads back to the old one. */
export default function Move() {
  const account = useAccount();
  const passkey = account?.wallet === "Passkey" ? currentPasskey() : undefined;
  const old = passkey && relatedWallet("predecessor", addressOf(passkey));
  const hasMoved = old && !passkey.restored;
  const title = hasMoved ? t("This is your new wallet") : t("Move my money to a new wallet");
  useTitle(title);
  return (
    <div className="stack narrow">
      <h1>{title}</h1>
      {passkey?.restored ? (
        <MoveSteps key={passkey.id} old={passkey} />
      ) : hasMoved ? (
        <>
          <p>{t("Give your new address to everyone who pays you.")}</p>
          <Link href="/" className="button main">
            {t("Done")}
          </Link>
        </>
      ) : (
        <p>{t("This page is for a wallet that was restored from its 24 words.")}</p>
      )}
      {account === undefined && <Connect className="button main" />}
      {old && (
        <section className="slip stack">
          <h2>{t("Your old wallet")}</h2>
          <AccountPreview name={t("Wallet {tag}", { tag: old.tag })} address={addressOf(old)} />
          <p>{t("Keep its 24 words, for whatever stayed behind or arrives later.")}</p>
          <SwitchWallet to={old} className="button quiet">
            {t("Open the old wallet")}
          </SwitchWallet>
        </section>
      )}
    </div>
  );
}
