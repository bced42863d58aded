import type { AssetAmount } from "mars-sdk";
import { t } from "../../i18n";
import { formatDollars } from "../../money/amount";
import { dollarValue, unwrapped } from "../../money/dollars";
import { usePrices } from "../../state/use-prices";
import { useValues } from "../treasury/use-values";

type Props = { of: AssetAmount[]; less?: AssetAmount[] | undefined; sold?: boolean | undefined };

/**
 * The value of amounts in dollars, `less` what is paid for them; empty without a price. USDM that is `sold` counts as
 * $1, as in the warnings of a loss.
 */
export function Worth({ of, less = [], sold = less.some(({ asset }) => asset.symbol === "USDM") }: Props) {
  const amounts = unwrapped([...of, ...less.map(({ asset, amount }) => ({ asset, amount: -amount }))]);
  const assets = amounts.map(({ asset }) => asset);
  const [reported, values] = [usePrices(assets), useValues(assets)];
  const prices = (sold ? reported : values).value;
  const value = prices && amounts.length > 0 ? dollarValue(amounts, prices) : undefined;
  const amount = formatDollars(value);
  return (
    <span className="worth">
      {value !== undefined && (less.length > 0 ? t("Net {amount}", { amount }) : amount)}
    </span>
  );
}
