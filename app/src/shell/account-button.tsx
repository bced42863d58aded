import { balance } from "mars-sdk";
import { lazy, Suspense, useState } from "react";
import { Link } from "wouter";
import { connectLabel, WalletSheet } from "../features/account/connect";
import { ShowToken } from "../features/account/show-token";
import { TestAccounts } from "../features/account/test-accounts";
import { t } from "../i18n";
import { formatSignificant, UNKNOWN } from "../money/amount";
import { useAccount, useAnswers, useApp, useWallet } from "../state/hooks";
import { CopyButton } from "../ui/copy-button";
import { AssetMark } from "../ui/marks";
import { Sheet } from "../ui/sheet";

const UnseenTokens = lazy(() => import("../features/forms/unseen-tokens"));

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
          <Balances close={() => set(undefined)} />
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

function Balances({ close }: { close: () => void }) {
  const { network, link } = useApp();
  const account = useAccount();

  const address = account?.address ?? "";
  const balances = useAnswers(network.assets.map((asset) => balance(address, asset)));
  const test = account?.wallet === "Test account";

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
      <Suspense>
        <UnseenTokens />
      </Suspense>
      <p className="address">{address}</p>
      <div className="row">
        <Link href="/send" className="button quiet" onClick={close}>
          {t("Send")}
        </Link>
        <CopyButton text={address}>{t("Copy address")}</CopyButton>
        <button type="button" className="button quiet" onClick={() => link.disconnect()}>
          {t("Disconnect")}
        </button>
      </div>
      {test && <TestAccounts />}
    </div>
  );
}
