import { type Asset, knownPools, lastPrice, queryBacking, unlessRefused } from "mars-sdk";
import { type ComponentProps, useState } from "preact/compat";
import { queryPast, sampleState } from "../../chain/past";
import { t } from "../../i18n";
import { numberLocale } from "../../i18n/language";
import { formatFloat, inDollars, percent } from "../../money/amount";
import { usdmMarket } from "../../money/dollars";
import { useAnswer, useApp, useLoad } from "../../state/hooks";
import { usePrices } from "../../state/use-prices";
import { Tabs } from "../../ui/tabs";
import { Answer } from "../figures/answer";
import { Chart } from "../figures/chart";

const VIEWS = { price: t("Pool price"), backing: t("Backing"), supply: t("Supply") };
const POINTS = 20;

const compact = new Intl.NumberFormat(numberLocale, { notation: "compact", maximumFractionDigits: 2 });

/** Where USDM trades, and for what. */
type Market = { pool: number; quote: Asset };

/** The peg, the backing and the supply over time. */
export function UsdmHistory() {
  const { network } = useApp();
  return (
    <Answer of={useAnswer(knownPools(network))} height="22rem">
      {({ pools }) => <Views market={usdmMarket(network, pools)} />}
    </Answer>
  );
}

function Views({ market }: { market: Market | undefined }) {
  const [view, choose] = useState<keyof typeof VIEWS>(market === undefined ? "backing" : "price");
  return (
    <section className="history">
      <div className="lead">
        <h2>{t("History")}</h2>
        <Tabs name={t("History")} of={VIEWS} chosen={view} choose={choose} />
      </div>
      {view === "price" &&
        (market === undefined ? (
          <p className="empty">{t("USDM is not traded yet")}</p>
        ) : (
          <Price {...market} />
        ))}
      {view === "backing" && <Backing />}
      {view === "supply" && <Supply />}
      <p className="dim small">
        {t(
          "Up to {points} samples, as far back as the node's history goes. Moves between them are not shown.",
          {
            points: POINTS,
          },
        )}
      </p>
    </section>
  );
}

type ChartProps = ComponentProps<typeof Chart>;

/** Samples of the node's past states, by default as one line. */
const StateChart = (props: Omit<ChartProps, "empty" | "series"> & Partial<Pick<ChartProps, "series">>) => (
  <Chart
    empty={t("This node does not keep enough history for a chart.")}
    series={[{ name: props.name, colour: "usdm" }]}
    {...props}
  />
);

/** In dollars, unless the price of the pool's other coin is only assumed. */
function Price({ pool, quote }: Market) {
  const { live, network } = useApp();
  const prices = usePrices([quote]).value;
  const inCoin = prices?.get(quote.key)?.fixed;
  const load = () =>
    sampleState(live, network.query("swap", { pool: { pool } }), POINTS, async (state, height) => {
      const market = usdmMarket(network, [state]);
      if (!market) return [];
      if (inCoin) return [Number(market.price) / 1e18];
      const price = (await queryPast(live, lastPrice(network, quote), height))?.price;
      return price ? [Number(market.price * price.usd) / 1e36] : [];
    });
  const points = useLoad(["peg", pool, inCoin], prices && load);
  return (
    <StateChart
      of={points}
      name={inCoin ? t("Price of USDM in {symbol}", { symbol: quote.symbol }) : t("Price of USDM in dollars")}
      label={(price) =>
        inCoin ? `${formatFloat(price, 3)} ${quote.symbol}` : inDollars(formatFloat(price, 3))
      }
      includes={[0.99, 1.01]}
    />
  );
}

function Backing() {
  const { live, network } = useApp();
  const points = useLoad(["backing"], () =>
    sampleState(live, network.query("treasury", { assets: {} }), POINTS, async (_, height) => {
      const backing = await unlessRefused(
        queryBacking({ query: (query) => live.query(query, height) }, network),
      );
      return backing?.coverage === undefined ? [] : [Number(backing.coverage)];
    }),
  );
  return (
    <StateChart
      of={points}
      name={t("Assets as a share of the USDM in circulation")}
      label={(bps) => percent(Math.round(bps))}
      includes={[9_500, 10_500]}
    />
  );
}

function Supply() {
  const { live, network } = useApp();
  const points = useLoad(["supply"], () =>
    sampleState(live, network.query("treasury", { assets: {} }), POINTS, async (_, height) => {
      const state = await queryPast(live, network.query("treasury", { solvency: {} }), height);
      return state ? [Number(state.cap_user) / 1e6, Number(state.user_owned) / 1e6] : [];
    }),
  );
  return (
    <StateChart
      of={points}
      name={t("USDM in circulation, and the supply that XMS supports")}
      series={[
        { name: t("Supported by XMS"), colour: "xms" },
        { name: t("USDM in circulation"), colour: "usdm" },
      ]}
      label={compact.format}
      includes={[0]}
    />
  );
}
