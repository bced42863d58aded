import type { AssetAmount } from "mars-sdk";
import { formatAmount } from "../../actions/preview";
import { AssetMark } from "../../ui/marks";
import { Worth } from "../figures/worth";
import { ChainLabel } from "./asset-picker";

/** Amounts that cannot be edited, each with its value in dollars. */
export function Sums({ label, of, sold }: { label: string; of: AssetAmount[]; sold?: boolean }) {
  if (of.length === 0) return null;
  return (
    <div className="field">
      <div className="label">{label}</div>
      <ul className="sums">
        {of.map((sum) => (
          <li key={sum.asset.key}>
            <span className="row-text">
              <b>{formatAmount(sum)}</b> <ChainLabel of={sum.asset} />
              <Worth of={[sum]} sold={sold} />
            </span>
            <AssetMark symbol={sum.asset.symbol} />
          </li>
        ))}
      </ul>
    </div>
  );
}
