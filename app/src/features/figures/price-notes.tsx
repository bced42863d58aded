import { type Asset, reliability } from "mars-sdk";
import { listOf, t } from "../../i18n";
import { formatPrice, inDollars } from "../../money/amount";
import { formatDuration } from "../../money/time";
import { usePrices } from "../../state/use-prices";

const NOTES: Record<string, (assets: string, age: string) => string> = {
  unknown: (assets) => t("Not counted, because the price is unknown: {assets}.", { assets }),
  paused: (assets, age) =>
    t("Prices are paused for {assets}. These figures use the last ones, from {age} ago.", { assets, age }),
  stale: (assets, age) =>
    t("Prices are not current for {assets}. These figures use the last ones, from {age} ago.", {
      assets,
      age,
    }),
  held: (assets) =>
    t(
      "{assets} moved sharply. These figures use the latest reports, but the contracts follow them with a delay.",
      { assets },
    ),
};

/** Says which prices behind a figure are assumed, which are not current, and how old those are. */
export function PriceNotes({ assets }: { assets: Asset[] }) {
  const prices = usePrices(assets).value;
  if (prices === undefined) return null;
  const isReportedLower = ({ key }: Asset) => {
    const price = prices.get(key);
    return price?.frozen !== undefined && price.usd < (price.frozen * 99n) / 100n;
  };
  const distinct = [...new Map(assets.map((asset) => [asset.key, asset])).values()];
  const measured = distinct.filter(({ key }) => !prices.get(key)?.fixed);
  const assumptions = distinct.map(({ key, symbol }) => {
    const price = prices.get(key);
    return (
      price?.fixed && (
        <p key={key} className="dim">
          {t("Mars assumes that {symbol} is worth {price}, whatever it trades at.", {
            symbol,
            price: inDollars(formatPrice(price.usd)),
          })}
        </p>
      )
    );
  });
  const warnings = Object.entries(NOTES).map(([status, note]) => {
    const affected = measured.filter((asset) => reliability(prices, [asset]).status === status);
    const symbols = listOf(affected.map(({ symbol }) => symbol));
    return (
      affected.length > 0 && (
        <p key={status} className="note warn">
          {note(symbols, formatDuration(reliability(prices, affected).age))}{" "}
          {affected.some(isReportedLower) &&
            t(
              "The latest reports are below the paused price. If they are false, the assets are worth more than shown.",
            )}
        </p>
      )
    );
  });
  return [...assumptions, ...warnings];
}
