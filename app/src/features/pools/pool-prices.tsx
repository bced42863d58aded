import type { AssetAmount } from "mars-sdk";
import type { PoolResponse } from "mars-sdk/schema/swap";
import { dated, spread } from "../../chain/past";
import { tradesOf } from "../../chain/trades";
import { t } from "../../i18n";
import { formatSignificant } from "../../money/amount";
import { formatDuration } from "../../money/time";
import { useApp, useLoad } from "../../state/hooks";
import { mapAnswer } from "../figures/answer";
import { Chart } from "../figures/chart";

const POINTS = 30;
const label = (value: number) => formatSignificant(BigInt(Math.round(value * 1e9)), 9);
const tokens = ({ asset, amount }: AssetAmount) => Number(amount) / 10 ** asset.decimals;

/** Prices of the last trades between the first two assets of a pool. */
export function PoolPrices({ pool }: { pool: PoolResponse }) {
  const { live, network } = useApp();
  const [base, quote] = pool.assets.map(({ asset }) => network.assetOf(asset));
  const trades = useLoad(["trades", pool.pool], () => tradesOf(live, network, pool));
  // The last price of each block, oldest first.
  const prices = [
    ...new Map(
      trades.value?.recent.toReversed().flatMap(({ height, paid, got }) => {
        const [bases, quotes] = [base, quote].map((side) =>
          [paid, got].find(({ asset }) => asset.key === side?.key),
        );
        return bases?.amount && quotes ? [[height, tokens(quotes) / tokens(bases)] as const] : [];
      }),
    ),
  ];
  const shown = spread(prices.length, POINTS).flatMap((number) => prices.slice(number - 1, number));
  const points = useLoad(["dated", shown], () =>
    dated(
      live,
      shown.map(([height, price]) => ({ height, values: [price] })),
    ),
  );
  const name = t("{quote} for 1 {base}", { quote: quote?.symbol, base: base?.symbol });
  return (
    <section>
      <h2>{t("Trades")}</h2>
      <Chart
        of={trades.value ? points : mapAnswer(trades, () => [])}
        name={name}
        series={[{ name, colour: "usdm" }]}
        label={label}
        empty={t("There are too few recent trades for a chart.")}
      />
      {trades.value && (
        <p className="dim small">
          {t("Trades older than {duration} are not shown.", {
            duration: formatDuration(trades.value.seconds),
          })}
        </p>
      )}
    </section>
  );
}
