import type { AssetId } from "mars-sdk";
import { listOf, t } from "../../i18n";
import { useApp } from "../../state/hooks";

/** Says which assets a sum in dollars leaves out. */
export function Unpriced({ assets }: { assets: AssetId[] }) {
  const { network } = useApp();
  const symbols = listOf([...new Set(assets.map((asset) => network.assetOf(asset).symbol))]);
  return assets.length > 0 && <b>{t("Not counted, for lack of a current price: {symbols}.", { symbols })}</b>;
}
