import type { Prices } from "mars-sdk";
import { Link } from "wouter-preact";
import { formatBalance } from "../../actions/preview";
import { formatDollars } from "../../money/amount";
import { dollarValue } from "../../money/dollars";
import type { Holding } from "../../portfolio/holdings";
import { AssetMark } from "../../ui/marks";

export const HoldingList = ({ of, prices }: { of: Holding[]; prices: Prices | undefined }) => (
  <ul className="rows">
    {of.map(({ name, href, amounts }) => (
      <li key={name + amounts[0]?.amount}>
        <Link href={href} className="row-link">
          <span className="marks">
            {amounts.map(({ asset }) => (
              <AssetMark key={asset.key} symbol={asset.symbol} />
            ))}
          </span>
          <span className="row-text">
            <b>{name}</b>
            <span className="dim">{amounts.map(formatBalance).join(" + ")}</span>
          </span>
          <b>{formatDollars(prices && dollarValue(amounts, prices))}</b>
        </Link>
      </li>
    ))}
  </ul>
);
