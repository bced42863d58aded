import { balance } from "mars-sdk";
import { useState } from "react";
import { Link } from "wouter";
import { format, UNKNOWN } from "../money/amount";
import { useAccount, useAnswers, useApp, useWallet } from "./hooks";
import { isHandheld, KeplrLink } from "./keplr-link";
import { AssetMark } from "./marks";
import { Sheet } from "./sheet";
import { ShowToken } from "./show-token";
import { TestAccounts } from "./test-accounts";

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
        {connected ? <Name /> : wallet.state === "asking" ? `Open ${wallet.wallet}` : "Connect wallet"}
      </button>
      {open === "account" && connected && (
        <Sheet title="Your account" close={() => set(undefined)}>
          <Balances close={() => set(undefined)} />
        </Sheet>
      )}
      {open === "choice" && !connected && (
        <Sheet title="Connect a wallet" close={() => set(undefined)}>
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
          <p className="dim">With another wallet, open this page in the browser of its app.</p>
        </>
      )}
      {found.length === 0 && !isHandheld() && (
        <p>
          No wallet was found in this browser.{" "}
          <a href="https://www.keplr.app/get" rel="noreferrer" target="_blank">
            Get Keplr
          </a>
          , then reload this page.
        </p>
      )}
      {network.file.network_type === "devnet" && <TestAccounts />}
      {wallet.state === "refused" && (
        <p className="note bad" role="alert">
          <b>{wallet.wallet} could not be connected.</b> {wallet.reason}
        </p>
      )}
    </div>
  );
}

function Balances({ close }: { close: () => void }) {
  const { network, link } = useApp();
  const account = useAccount();
  const [copied, copy] = useState(false);
  const address = account?.address ?? "";
  const balances = useAnswers(network.assets.map((asset) => balance(address, asset)));
  const test = account?.wallet === "Test account";
  const save = () => navigator.clipboard.writeText(address).then(() => copy(true));
  return (
    <div className="stack">
      <ul className="balances">
        {network.assets.map((asset, at) => (
          <li key={asset.key}>
            <AssetMark symbol={asset.symbol} />
            <span>{asset.symbol}</span>
            {"cw20" in asset.id && <ShowToken token={asset.id.cw20} />}
            <b>{balances[at]?.value === undefined ? UNKNOWN : format(balances[at].value, asset.decimals)}</b>
          </li>
        ))}
      </ul>
      {balances.some(({ error }) => error !== undefined) && (
        <p className="note bad">The balances could not be updated.</p>
      )}
      <p className="address">{address}</p>
      <div className="row">
        <Link href="/send" className="button quiet" onClick={close}>
          Send
        </Link>
        <button type="button" className="button quiet" onClick={() => void save()}>
          {copied ? "Copied" : "Copy address"}
        </button>
        <button type="button" className="button quiet" onClick={() => link.disconnect()}>
          Disconnect
        </button>
      </div>
      {test && <TestAccounts />}
    </div>
  );
}
