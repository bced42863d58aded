import { type Asset, minOut, mintCall, type Network } from "mars-sdk";
import type { AssetEntry, EpochResponse, MintReceipt } from "mars-sdk/schema/treasury";
import { t } from "../i18n";
import { formatExact, formatPrice, inDollars, max } from "../money/amount";
import { type Exchange, type Input, type Outcome, preview } from "./exchange";
import type { Limit } from "./limit";

/** Issues USDM against $1 of an asset each. */
export function mint(network: Network, assets: Asset[]): Exchange {
  const usdm = network.asset("USDM");

  const outcome = (typed: Input, receipt: MintReceipt): Outcome => {
    const asset = network.assetOf(receipt.asset);
    const amount = BigInt(receipt.amount);
    const out = BigInt(receipt.usdm);
    const fee = BigInt(receipt.fee);
    const gets = [{ asset: usdm, amount: out }];
    const floor = minOut(out, typed.tolerance);
    return {
      pays: [{ asset, amount }],
      gets,
      deal: { way: "mint", pays: { asset, amount }, gets, impact: 0n },
      facts: [
        {
          name: t("Price of {symbol}", { symbol: asset.symbol }),
          value: inDollars(formatPrice(receipt.price)),
          source: network.query("oracle", { inspect: { asset: asset.id } }),
        },
        { name: t("Fee"), value: fee === 0n ? t("None") : `${formatExact(fee, usdm.decimals)} USDM` },
        { name: t("Minimum received"), value: `${formatExact(floor, usdm.decimals)} USDM` },
      ],
      calls: (deadline) => [mintCall(network, { asset, amount }, receipt, { ...typed, deadline })],
    };
  };

  return {
    verb: t("Mint"),
    pays: assets,
    gets: [usdm],
    previews: (typed) => [
      preview(
        network.query("treasury", {
          simulate_mint: { asset: typed.pay.id, amount: typed.amount.toString() },
        }),
        (receipt) => outcome(typed, receipt),
      ),
    ],
  };
}

/** `paid`: the asset to mint with. */
export const mintLimits = (network: Network, epoch: EpochResponse, paid: AssetEntry | undefined): Limit[] => [
  {
    name: t("Daily limit"),
    total: BigInt(epoch.mint_limit.capacity),
    left: BigInt(epoch.mint_limit.level),
    note: t("Refills continuously, over a day."),
  },
  {
    name: t("Supported by XMS"),
    total: BigInt(epoch.cap_user),
    left: BigInt(epoch.room),
    note: t("Updated every three minutes from the price of XMS."),
  },
  ...(paid === undefined ? [] : [assetLimit(network.assetOf(paid.asset), paid)]),
];

const assetLimit = (asset: Asset, { cap, held }: AssetEntry): Limit => ({
  name: t("Cap for {symbol}", { symbol: asset.symbol }),
  asset,
  total: BigInt(cap),
  left: max(BigInt(cap) - BigInt(held), 0n),
  note: t("The maximum amount of this asset that the treasury accepts."),
});
