// The results of the stability laboratory, as `scripts/lab --update` writes them.

import results from "../../../packages/mars-lab/results/results.json";
import { t, translate } from "../i18n";
import { formatDollars, formatFloat, inDollars } from "../money/amount";

const PLOTS = import.meta.glob<string>("../../../packages/mars-lab/results/*.svg", {
  eager: true,
  import: "default",
  query: "?url",
});

/** The lowest price of a coin, in dollars, and the hours that it was below $0.99. */
export type Run = { coin: string; lowest: number; hours: number };
export type Scenario = {
  title: string;
  /** The lowest price of USDM without a keeper. */
  lowest: number;
  /** USDM first. Each figure is the worst of all runs. */
  runs: Run[];
  /** Other results of USDM without a keeper, by name. */
  facts: { name: string; value: string }[];
  /** Address of the plot. */
  plot?: string;
};

export const dollars = (price: number) => inDollars(formatFloat(price, 4));

export const scenarios: Scenario[] = results.map(
  ({ name, title, stage, unlimited, usual, keeper, rivals }) => {
    const coins = [{ coin: "USDM", ...usual }, { coin: t("USDM + keeper"), ...keeper }, ...rivals];
    const plot = PLOTS[`../../../packages/mars-lab/results/${name}.svg`];
    const got: number | null = usual.sellers_got;
    return {
      title: unlimited
        ? t("{title} (stage {stage}, without reserve limits)", { title: translate(title), stage })
        : t("{title} (stage {stage})", { title: translate(title), stage }),
      lowest: usual.lowest,
      runs: coins.map(({ coin, lowest, hours_below_99 }) => ({ coin, lowest, hours: hours_below_99 })),
      facts: [
        { name: t("Highest price"), value: dollars(usual.highest) },
        {
          name: t("Time within {from} to {to}", {
            from: formatDollars(998_000n, 3),
            to: formatDollars(1_002_000n, 3),
          }),
          value: `${Math.round(100 * usual.in_band)} %`,
        },
        ...(got === null
          ? []
          : [{ name: t("Sellers got"), value: t("{price} per USDM", { price: dollars(got) }) }]),
        { name: t("Minting was closed for"), value: `${usual.hours_without_mint} h` },
        {
          name: t("Assets at the end"),
          value: t("{price} per USDM", { price: inDollars(formatFloat(usual.assets, 3)) }),
        },
        { name: t("XMS left in the reserve"), value: t("{reserve} million", { reserve: usual.reserve }) },
      ],
      ...(plot !== undefined && { plot }),
    };
  },
);

function lowestIn(scenario: string): number {
  const found = results.find(({ name }) => name === scenario);
  if (found === undefined) throw new Error(`The lab's results have no scenario "${scenario}".`);
  return found.usual.lowest;
}

/** The lowest price of USDM for each kind of risk. */
export const worst: Record<"run" | "depeg" | "crash", number> = {
  run: lowestIn("at-once"),
  depeg: lowestIn("2023-03-usdc-stage-1"),
  crash: lowestIn("winter"),
};
