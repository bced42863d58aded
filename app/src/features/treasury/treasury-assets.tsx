import { assetKey } from "mars-sdk";
import type { SourceBaseOfAddr as PriceSource } from "mars-sdk/schema/oracle";
import type { AssetEntry } from "mars-sdk/schema/treasury";
import { listOf, t } from "../../i18n";
import { format, formatExact, formatPrice, parseDecimal } from "../../money/amount";
import { formatDuration } from "../../money/time";
import { useAnswer, useApp } from "../../state/hooks";
import { type Column, Table } from "../../ui/table";
import { Source } from "../figures/source";

/** Where a price comes from. */
function sourceText(source: PriceSource): string {
  if ("fixed" in source) return t("Fixed");
  if ("feeders" in source)
    return t("{count, plural, one {# feeder} other {# feeders}}", { count: source.feeders.feeders.length });
  if ("twap" in source) return t("Average of pool {list}", { list: listOf(source.twap.pools.map(String)) });
  return source.guarded.sources
    .map(sourceText)
    .reduce((first, next) => t("{first}, checked by: {next}", { first, next }));
}

/** Every asset that the treasury holds or accepts, with its price. */
export function TreasuryAssets({ held }: { held: AssetEntry[] }) {
  const { network } = useApp();
  const question = network.query("oracle", { prices: { assets: held.map((entry) => entry.asset) } });
  const prices = useAnswer(question).value?.prices;
  const sources = useAnswer(network.query("oracle", { sources: { limit: 40 } })).value?.sources ?? [];
  const missing = prices === undefined ? "" : t("None");
  const rows = held.map((entry, at) => ({ ...entry, price: prices?.[at]?.price }));
  type Line = (typeof rows)[number];
  const worth = ({ held, decimals, price }: Line) =>
    price ? (BigInt(held) * parseDecimal(price.band.low)) / 10n ** BigInt(decimals + 12) : undefined;
  const columns: Column<Line>[] = [
    { name: t("Asset"), text: ({ asset }) => network.assetOf(asset).symbol },
    { name: t("Held"), number: true, text: ({ held, decimals }) => formatExact(BigInt(held), decimals) },
    {
      name: t("Price"),
      number: true,
      text: ({ price }) => (price ? `$${formatPrice(price.median)}` : missing),
    },
    {
      name: t("Price age"),
      number: true,
      text: ({ price }) => (price ? formatDuration(price.age) : ""),
    },
    {
      name: t("Worth"),
      number: true,
      text: (line) => {
        const value = worth(line);
        return value === undefined ? "" : `$${format(value, 6)}`;
      },
    },
    {
      name: t("Price source"),
      text: ({ asset }) => {
        const found = sources.find((each) => assetKey(each.asset) === assetKey(asset));
        return found === undefined ? "" : sourceText(found.source);
      },
    },
    { name: t("Cap"), number: true, text: ({ cap, decimals }) => formatExact(BigInt(cap), decimals) },
    { name: t("Accepted"), text: ({ listed }) => (listed ? t("Yes") : t("No")) },
  ];
  return (
    <section>
      <Table
        name={t("Assets")}
        columns={columns}
        rows={rows}
        id={({ asset }) => network.assetOf(asset).key}
      />
      <div className="more">
        <Source of={[network.query("treasury", { assets: {} }), question]} name={t("these assets")} />
      </div>
    </section>
  );
}
