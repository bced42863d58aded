import { allSources, assetKey } from "mars-sdk";
import type { SourceBaseOfAddr as PriceSource } from "mars-sdk/schema/oracle";
import type { AssetEntry } from "mars-sdk/schema/treasury";
import { listOf, t } from "../../i18n";
import {
  formatDollars,
  formatExact,
  formatPrice,
  formatSignificant,
  inDollars,
  UNKNOWN,
} from "../../money/amount";
import { dollarValue } from "../../money/dollars";
import { formatDuration } from "../../money/time";
import { useAnswer, useApp } from "../../state/hooks";
import { usePrices } from "../../state/use-prices";
import { type Column, Table } from "../../ui/table";
import { Source } from "../figures/source";

/** Where a price comes from. */
function sourceText(source: PriceSource): string {
  if ("fixed" in source) return t("Assumed");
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
  const prices = usePrices(held.map(({ asset }) => network.assetOf(asset))).value;
  const sources = useAnswer(allSources(network)).value?.sources ?? [];
  const rows = held.map((entry) => ({ ...entry, price: prices?.get(assetKey(entry.asset)) }));
  const columns: Column<(typeof rows)[number]>[] = [
    { name: t("Asset"), text: ({ asset }) => network.assetOf(asset).symbol },
    {
      name: t("Held"),
      number: true,
      text: ({ held, decimals }) => formatSignificant(BigInt(held), decimals),
    },
    {
      name: t("Price"),
      number: true,
      text: ({ price }) => (price ? inDollars(formatPrice(price.usd)) : UNKNOWN),
    },
    {
      name: t("Price age"),
      number: true,
      text: ({ price }) => (price && !price.fixed ? formatDuration(price.age) : ""),
    },
    {
      name: t("Worth"),
      number: true,
      text: ({ asset, held }) =>
        formatDollars(
          prices && dollarValue([{ asset: network.assetOf(asset), amount: BigInt(held) }], prices),
        ),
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
        <Source
          of={[
            network.query("treasury", { assets: {} }),
            ...held.map(({ asset }) => network.query("oracle", { inspect: { asset } })),
          ]}
          name={t("these assets")}
        />
      </div>
    </section>
  );
}
