import { assetKey, type Backing } from "mars-sdk";
import { listOf, t } from "../../i18n";
import { percent, ratio } from "../../money/amount";
import { dollarValue } from "../../money/dollars";
import { useAnswer, useApp } from "../../state/hooks";
import { usePrices } from "../../state/use-prices";
import { soleCoin } from "./use-backing";

const LEVELS = {
  stable: t("Stablecoins"),
  gold: t("Digital gold"),
  layer_one: t("Layer-1 coins"),
  defi: t("DeFi tokens"),
};

/** The assets on one bar: by risk class, or by name if their price is assumed. All must have a price. */
export function Composition({ of: backing }: { of: Backing }) {
  const { holdings } = backing;
  const { network } = useApp();
  const entries = useAnswer(network.query("treasury", { assets: {} })).value?.assets ?? [];
  const levels = new Map(entries.map(({ asset, level }) => [assetKey(asset), level]));
  const prices = usePrices(holdings.map(({ asset }) => asset)).value;
  const total = prices && dollarValue(holdings, prices);
  if (!prices || !total || soleCoin(backing)) return null;
  const parts = (Object.keys(LEVELS) as (keyof typeof LEVELS)[]).map((level) => {
    const held = holdings.filter(({ asset }) => levels.get(asset.key) === level);
    const isAssumed = held.every(({ asset }) => prices.get(asset.key)?.fixed);
    const name = isAssumed ? listOf(held.map(({ asset }) => asset.symbol)) : LEVELS[level];
    return { level, name, worth: dollarValue(held, prices) ?? 0n };
  });
  return (
    <div className="composition">
      <div className="bar" aria-hidden="true">
        {parts.map(
          ({ level, worth }) =>
            worth > 0n && (
              <i key={level} className={level} style={{ width: `${100 * ratio(worth, total)}%` }} />
            ),
        )}
      </div>
      <ul>
        {parts
          .filter(({ worth }) => worth > 0n)
          .map(({ level, name, worth }) => (
            <li key={level} className={level}>
              {name} <b>{percent((worth * 10_000n) / total)}</b>
            </li>
          ))}
      </ul>
    </div>
  );
}
