import type { Asset, AssetAmount } from "mars-sdk";
import { balance, bankBalances, feeReserve, gasPrices } from "mars-sdk";
import { amountOf, usdm } from "../../actions/preview";
import { chainName } from "../../chain/name";
import { listOf, t } from "../../i18n";
import { max } from "../../money/amount";
import { feeDenom } from "../../money/located";
import { useAccount, useAnswer, useApp, useLoad } from "../../state/hooks";
import { AddFundsButton, ReceiveButton } from "./fund-buttons";
import { TestCoins } from "./test-coins";

/** What the account should keep of an asset for network fees: nothing if another coin pays them. */
export function useFeeReserve(asset: Asset | undefined): bigint {
  const { live, network } = useApp();
  const address = useAccount()?.address;
  const denom = address && asset && feeDenom(network, asset);
  const coins = useAnswer(denom ? bankBalances(address, network) : undefined).value;
  const prices = useLoad(["gas prices"], denom ? () => gasPrices(live, network) : undefined).value;
  return denom && coins && prices ? feeReserve(prices, coins, denom) : 0n;
}

/** What the account must receive to make a payment, with ample room for the fee. */
export function useLacking(cost: AssetAmount | undefined): bigint {
  const address = useAccount()?.address;
  const had = useAnswer(address && cost ? balance(address, cost.asset) : undefined).value;
  const fee = useFeeReserve(cost?.asset);
  return cost === undefined || had === undefined ? 0n : max(0n, cost.amount + fee - had);
}

/** For an account that cannot pay a network fee, on top of what it `pays`. */
export function FeeHelp({ pays }: { pays?: AssetAmount[] | undefined }) {
  const { network } = useApp();
  const account = useAccount();
  const asset = network.assets.find(({ symbol }) => symbol === "USDM");
  const isFeeCoin = asset !== undefined && feeDenom(network, asset) !== undefined;
  const amount = useLacking(isFeeCoin ? { asset, amount: amountOf(pays, asset) ?? 0n } : undefined);
  return (
    <div className="note warn stack">
      <p>
        <b>{t("You need a coin for network fees.")}</b>{" "}
        {t("{chain} charges a fee for every transaction, and accepts {coins} for it.", {
          chain: chainName(network),
          coins: listOf(network.feeCoins.map(({ denom }) => network.assetOfCoin(denom).symbol)),
        })}{" "}
        {amount > 0n && t("Receive {amount} to cover this and its fee.", { amount: usdm.payment(amount) })}
      </p>
      {account && <TestCoins address={account.address} className="button main" />}
      <div className="row">
        {account && <ReceiveButton address={account.address} amount={pays?.length ? amount : 0n} />}
        <AddFundsButton />
      </div>
    </div>
  );
}
