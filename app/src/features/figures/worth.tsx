import type { AssetAmount } from "mars-sdk";
import { t } from "../../i18n";
import { formatDollars } from "../../money/amount";
import { dollarValue, unwrapped } from "../../money/dollars";
import { useValues } from "../treasury/use-values";

/** The value of amounts in dollars, `less` what is paid for them; empty without a price. */
export function Worth({ of, less = [] }: { of: AssetAmount[]; less?: AssetAmount[] | undefined }) {
  const amounts = unwrapped([...of, ...less.map(({ asset, amount }) => ({ asset, amount: -amount }))]);
  const prices = useValues(amounts.map(({ asset }) => asset)).value;
  const value = prices && amounts.length > 0 ? dollarValue(amounts, prices) : undefined;
  const amount = formatDollars(value);
  return (
    <span className="worth">
      {value !== undefined && (less.length > 0 ? t("Net {amount}", { amount }) : amount)}
    </span>
  );
}
