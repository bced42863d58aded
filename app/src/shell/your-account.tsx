import { balance } from "mars-sdk";
import { useState } from "preact/compat";
import { Link } from "wouter-preact";
import { useAddressGate } from "../features/account/address-check";
import { Backup } from "../features/account/backup";
import { MoveLink, RestoredRisks } from "../features/account/restored-risks";
import { ShowToken } from "../features/account/show-token";
import { TestAccounts } from "../features/account/test-accounts";
import UnseenTokens from "../features/forms/unseen-tokens";
import { t } from "../i18n";
import { formatSignificant, UNKNOWN } from "../money/amount";
import { useAccount, useAnswers, useApp } from "../state/hooks";
import { CopyButton } from "../ui/copy-button";
import { lazy } from "../ui/lazy";
import { AssetMark } from "../ui/marks";
import { useCheckedBackup } from "../wallet/passkey/backed-up";
import { currentPasskey } from "../wallet/passkey/store";
import { arrivalLink, relatedWallets } from "../wallet/passkey/succession";

const Restore = lazy(() => import("../features/account/restore"));

/** The connected account's balances and address. */
export default function YourAccount({ close }: { close: () => void }) {
  const { network, link } = useApp();
  const account = useAccount();

  const address = account?.address ?? "";
  const balances = useAnswers(network.assets.map((asset) => balance(address, asset)));
  const isChecked = useCheckedBackup(address);
  const gate = useAddressGate(true);
  const test = account?.wallet === "Test account";
  const [restoring, setRestoring] = useState(false);
  const opened = (): void => {
    close();
    void link.connect("Passkey");
  };
  if (restoring) return <Restore opened={opened} back={() => setRestoring(false)} />;

  return (
    <div className="stack">
      <ul className="balances">
        {network.assets.map((asset, at) => (
          <li key={asset.key}>
            <AssetMark symbol={asset.symbol} />
            <span>{asset.symbol}</span>
            {"cw20" in asset.id && <ShowToken token={asset.id.cw20} />}
            <b>
              {balances[at]?.value === undefined
                ? UNKNOWN
                : formatSignificant(balances[at].value, asset.decimals)}
            </b>
          </li>
        ))}
      </ul>
      {balances.some(({ error }) => error !== undefined) && (
        <p className="note bad">{t("The balances could not be updated.")}</p>
      )}

      <UnseenTokens />

      <b>{account?.name}</b>
      {gate ?? <p className="address">{address}</p>}
      <div className="row">
        <Link href="/send" className="button quiet" onClick={close}>
          {t("Send")}
        </Link>
        {!gate && <CopyButton text={address}>{t("Copy address")}</CopyButton>}
        <button type="button" className="button quiet" onClick={() => link.disconnect()}>
          {t("Disconnect")}
        </button>
      </div>
      {account?.wallet === "Passkey" && (
        <>
          {!isChecked && (
            <p className="note warn">
              {t("Your 24 words have not been checked. Back up your wallet before you share its address.")}
            </p>
          )}
          {currentPasskey()?.restored && <RestoredRisks />}
          <MoveLink onClick={close} />
          {relatedWallets("predecessor", address).length > 0 && (
            <Link href={arrivalLink(address)} className="button quiet" onClick={close}>
              {t("Your old wallet")}
            </Link>
          )}
          <Backup address={address} className="button quiet" />
          <button type="button" className="plain" onClick={() => setRestoring(true)}>
            {t("I lost my passkey")}
          </button>
        </>
      )}
      {test && <TestAccounts />}
    </div>
  );
}
