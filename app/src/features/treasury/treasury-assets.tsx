import { allSources, assetKey, type Simulation } from "mars-sdk";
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
import { useAnswer, useAnswers, useApp } from "../../state/hooks";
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

function acceptance({ refusal }: Simulation<unknown>): string {
  if (!refusal) return t("Yes");
  return refusal.code === "paused" ? t("Paused") : t("No");
}

/** Every asset that the treasury holds or accepts, with its price. */
export function TreasuryAssets({ held }: { held: AssetEntry[] }) {
  const { network } = useApp();
  const prices = usePrices(held.map(({ asset }) => network.assetOf(asset))).value;
  const sources = useAnswer(allSources(network)).value?.sources ?? [];
  // Pauses, caps, limits and prices all decide, so the treasury is asked whether it would mint 1 USDM.
  const trials = useAnswers(
    held.map(({ asset }) => network.query("treasury", { required_for_mint: { asset, usdm: "1000000" } })),
  );
  const rows = held.map((entry, at) => ({
    ...entry,
    trial: trials[at]?.value?.simulation,
    price: prices?.get(assetKey(entry.asset)),
  }));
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
    { name: t("Accepted"), text: ({ trial }) => (trial ? acceptance(trial) : UNKNOWN) },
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
