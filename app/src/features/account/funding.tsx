import { lazy, Suspense } from "react";
import { Link } from "wouter";
import { chainName } from "../../chain/name";
import { listOf, t } from "../../i18n";
import { useAccount, useApp, useConnected, useTestChain } from "../../state/hooks";
import { CopyButton } from "../../ui/copy-button";
import { Connect } from "./connect";
import { TestCoins } from "./test-coins";

const FundingRoutes = lazy(() => import("./funding-routes"));

/** The ways to get coins into the connected account that need no fee on this chain. `isolated`: no channel is open. */
export function Funding({ isolated = false }: { isolated?: boolean }) {
  const { home, network } = useApp();
  const address = useAccount()?.address;
  const test = useTestChain();
  const connected = useConnected() && network.has("usdm") && !isolated;
  if (address === undefined) return <Connect className="button main" />;
  return (
    <div className="stack funding">
      {test && <TestCoins address={address} className="button main" />}
      <Suspense>{(connected || home) && <FundingRoutes />}</Suspense>
      {connected && (
        <Link href="/transfer?way=back" className="button quiet">
          {t("Deposit from another chain")}
        </Link>
      )}
      <p>
        {t("You can send funds from an exchange or another wallet to your address on {chain}:", {
          chain: chainName(network),
        })}
      </p>
      <p className="address">{address}</p>
      <CopyButton text={address}>{t("Copy address")}</CopyButton>
    </div>
  );
}

/** What a network fee is, and which coins pay it. */
function FeeCoins() {
  const { network } = useApp();
  return t("{chain} charges a fee for every transaction, and accepts {coins} for it.", {
    chain: chainName(network),
    coins: listOf(network.feeCoins.map(({ denom }) => network.assetOfCoin(denom).symbol)),
  });
}

/** For an account that cannot pay a network fee. */
export function FeeHelp() {
  return (
    <div className="note warn stack">
      <p>
        <b>{t("You need a coin for network fees.")}</b> <FeeCoins />
      </p>
      <Funding />
    </div>
  );
}
