import { type Asset, bankBalances, type Calls, feeReserve, gasPrices } from "mars-sdk";
import { useEffect, useState } from "react";

import { formatAmount } from "../../actions/preview";
import { t } from "../../i18n";
import { useAccount, useAnswer, useApp, useLoad } from "../../state/hooks";

/** How long a form must be left alone before its transaction is simulated, and how long a fee holds; milliseconds. */
const SETTLED = 400;
const CURRENT = 60_000;

/** What the chain would charge the connected account for these messages. */
export function NetworkFee({ calls }: { calls: Calls }) {
  const { network, live } = useApp();
  const address = useAccount()?.address;
  const key = JSON.stringify(Array.isArray(calls) ? calls : calls(0));
  const [settled, settle] = useState<string>();
  useEffect(() => {
    const timer = setTimeout(() => settle(key), SETTLED);
    return () => clearTimeout(timer);
  }, [key]);
  const estimate = async () => {
    const { plan } = await import("../../wallet/sign");
    return (await plan({ network, rpc: live.rpc }, address ?? "", calls)).fee;
  };
  const { value, error } = useLoad(["fee", address, key], address && settled === key ? estimate : undefined, {
    every: CURRENT,
  });
  if (address === undefined) return null;
  return (
    <dl className="facts-list">
      <div>
        <dt>{t("Network fee")}</dt>
        <dd>{error !== undefined ? t("Unavailable") : value ? formatAmount(value) : "…"}</dd>
      </div>
    </dl>
  );
}

/** What the account must keep of an asset to pay the fee; undefined until that is known. */
export function useFeeReserve(asset: Asset | undefined): bigint | undefined {
  const { network, live } = useApp();
  const account = useAccount();
  const denom = network.feeCoins.find((fee) => network.assetOfCoin(fee.denom).key === asset?.key)?.denom;
  const asked = account !== undefined && denom !== undefined;
  const coins = useAnswer(asked ? bankBalances(account.address) : undefined).value;
  const prices = useLoad(["gas prices"], asked ? () => gasPrices(live, network) : undefined, {
    every: CURRENT,
  }).value;
  return denom === undefined ? 0n : coins && prices && feeReserve(prices, coins, denom);
}
