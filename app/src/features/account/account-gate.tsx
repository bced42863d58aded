import { bankBalances } from "mars-sdk";
import type { ReactNode } from "react";
import { Link } from "wouter";

import { rich, t } from "../../i18n";
import { useAccount, useAnswer, useApp, useLive, useTestChain } from "../../state/hooks";
import { Connect } from "./connect";
import { TestCoins } from "./test-coins";

/** Shows its children once the account can send; before that, the first thing that is missing. */
export function AccountGate({ children }: { children: ReactNode }) {
  const { network } = useApp();
  const live = useLive();
  const account = useAccount();
  const coins = useAnswer(account && bankBalances(account.address)).value;
  if (live.connection === "wrong chain") {
    return (
      <button type="button" className="button main" disabled>
        {t("Wrong chain")}
      </button>
    );
  }
  if (account === undefined) return <Connect className="button main" />;
  const unfunded = coins && network.feeCoins.every(({ denom, average }) => average > 0 && !coins.get(denom));
  return unfunded ? <Unfunded address={account.address} /> : children;
}

/** The ways to get a first coin for fees. */
function Unfunded({ address }: { address: string }) {
  const test = useTestChain();
  const { network } = useApp();
  const symbols = network.feeCoins.map(({ denom }) => network.assetOfCoin(denom).symbol);
  const values = { coins: symbols.join(", "), chain: network.file.chain_name };
  return (
    <div className="stack">
      <p className="note">
        {rich(
          "<b>You need a coin for network fees.</b> {chain} accepts {coins}. Send a little to your address from an exchange or another wallet:",
          values,
        )}{" "}
        <span className="address">{address}</span>
      </p>
      {test ? (
        <TestCoins address={address} className="button main" />
      ) : network.has("gateway") && symbols.includes("USDM") ? (
        <Link href="/gateway" className="button main">
          {t("Get USDM from another chain")}
        </Link>
      ) : (
        network.has("usdm") && (
          <Link href="/transfer?way=back" className="button main">
            {t("Deposit from another chain")}
          </Link>
        )
      )}
    </div>
  );
}
