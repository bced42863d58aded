import { Link, useSearch } from "wouter-preact";
import { AccountPreview } from "../features/account/account-preview";
import { Connect } from "../features/account/connect";
import { MoveSteps } from "../features/move/move-steps";
import { SwitchWallet } from "../features/move/switch-wallet";
import { t } from "../i18n";
import { useAccount, useTitle } from "../state/hooks";
import { addressOf, currentPasskey } from "../wallet/passkey/store";
import { isSuccessor, relatedWallets } from "../wallet/passkey/succession";

/** Takes a wallet's money out of reach of whoever has its passkey. From the new wallet, it leads back to the old ones. */
export default function Move() {
  const account = useAccount();
  const passkey = account?.wallet === "Passkey" ? currentPasskey() : undefined;
  const earlier = passkey ? relatedWallets("predecessor", addressOf(passkey)) : [];
  const into = new URLSearchParams(useSearch()).get("into");
  const hasMoved = passkey && into === addressOf(passkey) && isSuccessor(into);
  const title = hasMoved ? t("This is your new wallet") : t("Move my money to a new wallet");
  useTitle(title);
  return (
    <div className="stack narrow">
      <h1>{title}</h1>
      {hasMoved ? (
        <>
          <p>{t("Give your new address to everyone who pays you.")}</p>
          <Link href="/" className="button main">
            {t("Done")}
          </Link>
        </>
      ) : passkey ? (
        <MoveSteps key={passkey.id} old={passkey} />
      ) : (
        <p>{t("This page is for a wallet that opens with a passkey.")}</p>
      )}
      {account === undefined && <Connect className="button main" />}
      {earlier.map((old) => (
        <section key={old.id} className="slip stack">
          <h2>{t("Your old wallet")}</h2>
          <AccountPreview name={t("Wallet {tag}", { tag: old.tag })} address={addressOf(old)} />
          <p>{t("Keep its passkey and 24 words, for whatever stayed behind or arrives later.")}</p>
          <SwitchWallet to={old} href="/move" className="button quiet">
            {t("Open the old wallet")}
          </SwitchWallet>
        </section>
      ))}
    </div>
  );
}
