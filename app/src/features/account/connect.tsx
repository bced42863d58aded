import { balance } from "mars-sdk";
import { lazy, Suspense, useState } from "react";
import { Link } from "wouter";
import { rich, t } from "../../i18n";
import { formatSignificant, UNKNOWN } from "../../money/amount";
import { useAccount, useAnswers, useApp, useWallet } from "../../state/hooks";
import { CopyButton } from "../../ui/copy-button";
import { AssetMark } from "../../ui/marks";
import { Sheet } from "../../ui/sheet";
import { isHandheld, KeplrLink } from "./keplr-link";
import { ShowToken } from "./show-token";
import { TestAccounts } from "./test-accounts";

const UnseenTokens = lazy(() => import("./unseen-tokens"));

/** The connected account, or the button to connect one. */
export function Connect({ className = "button quiet" }: { className?: string }) {
  const wallet = useWallet();
  const [open, set] = useState<"choice" | "account">();
  const connected = wallet.state === "connected";
  return (
    <>
      <button
        type="button"
        className={connected ? "button quiet account" : className}
        disabled={wallet.state === "asking"}
        onClick={() => set(connected ? "account" : "choice")}
      >
        {connected ? (
          <Name />
        ) : wallet.state === "asking" ? (
          t("Open {wallet}", { wallet: wallet.wallet })
        ) : (
          t("Connect wallet")
        )}
      </button>
      {open === "account" && connected && (
        <Sheet title={t("Your account")} close={() => set(undefined)}>
          <Balances close={() => set(undefined)} />
        </Sheet>
      )}
      {open === "choice" && !connected && (
        <Sheet title={t("Connect a wallet")} close={() => set(undefined)}>
          <Choice />
        </Sheet>
      )}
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
