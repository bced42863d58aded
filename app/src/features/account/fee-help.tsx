import type { AssetAmount } from "mars-sdk";
import { chainName } from "../../chain/name";
import { listOf, t } from "../../i18n";
import { useAccount, useApp } from "../../state/hooks";
import { AddFundsButton, ReceiveButton } from "./fund-buttons";
import { TestCoins } from "./test-coins";

/** For an account that cannot pay a network fee, on top of what it `pays`. */
export function FeeHelp({ pays }: { pays?: AssetAmount[] | undefined }) {
  void pays;
  const { network } = useApp();
  const account = useAccount();
  return (
    <div className="note warn stack">
      <p>
        <b>{t("You need a coin for network fees.")}</b>{" "}
        {t("{chain} charges a fee for every transaction, and accepts {coins} for it.", {
          chain: chainName(network),
          coins: listOf(network.feeCoins.map(({ denom }) => network.assetOfCoin(denom).symbol)),
        })}{" "}
        {t("You need a little on top of what you pay.")}
      </p>
      {account && <TestCoins address={account.address} className="button main" />}
      <div className="row">
        {account && <ReceiveButton address={account.address} />}
        <AddFundsButton />
      </div>
    </div>
  );
}
