// Charts over time. Loaded with its library only where one is shown.

import "uplot/dist/uPlot.min.css";

import { useEffect, useEffectEvent, useRef, useState } from "react";
import uPlot from "uplot";
import type { Point } from "../chain/past";
import { t } from "../i18n";
import { UNKNOWN } from "../money/amount";
import { formatTime } from "../money/time";

export type PlotProps = {
  name: string;
  points: Point[];
  /** What the values of each point are. */
  series: { name: string; colour: "usdm" | "xms" }[];
  label: (value: number) => string;
  /** Values that the scale always includes. */
  includes?: number[];
};

const HEIGHT = 240;

/** USDM is filled and XMS dashed, so that colour is not needed to tell them apart. The data is available as a table. */
export default function Plot(props: PlotProps) {
  const { name, points, series } = props;
  const box = useRef<HTMLDivElement>(null);
  const [table, show] = useState(false);
  const optionsFor = useEffectEvent((element: HTMLElement) => options(element, props));
  useEffect(() => {
    const element = box.current;
    if (element === null || table) return;
    const columns = points[0]?.values.map((_, at) => points.map(({ values }) => values[at])) ?? [];
    const draw = () => new uPlot(optionsFor(element), [points.map(({ time }) => time), ...columns], element);
    let plot = draw();
    const sized = new ResizeObserver(() => plot.setSize({ width: element.clientWidth, height: HEIGHT }));
    sized.observe(element);
    // Colours are read when the chart is drawn, so a change of theme draws it again.
    const again = () => {
      plot.destroy();
      plot = draw();
    };
    const dark = matchMedia("(prefers-color-scheme: dark)");
    const theme = new MutationObserver(again);
    theme.observe(document.documentElement, { attributeFilter: ["data-theme"] });
    dark.addEventListener("change", again);
    return () => {
      sized.disconnect();
      theme.disconnect();
      dark.removeEventListener("change", again);
      plot.destroy();
    };
  }, [points, table]);

  return (
    <figure>
      <figcaption className="key">
        {series.map((each) => (
          <span key={each.name} className={each.colour}>
            {each.name}
          </span>
        ))}
        <button type="button" className="plain" onClick={() => show(!table)}>
          {table ? t("Show as a chart") : t("Show as a table")}
        </button>
      </figcaption>
      {table ? <Rows {...props} /> : <div ref={box} className="plot" role="img" aria-label={name} />}
    </figure>
  );
}

function options(element: HTMLElement, { series, label, includes = [] }: PlotProps): uPlot.Options {
  const colour = (name: string) => getComputedStyle(element).getPropertyValue(`--${name}`).trim();
  // A canvas does not understand light-dark(), so the browser resolves it.
  const resolved = (name: string) => {
    element.style.color = colour(name);
    const { color } = getComputedStyle(element);
    element.style.color = "";
    return color;
  };
  const axis: uPlot.Axis = {
    stroke: resolved("ink-2"),
    grid: { stroke: resolved("line"), width: 1 },
    ticks: { show: false },
    font: "13px 'Instrument Sans Variable'",
  };
  return {
    width: element.clientWidth,
    height: HEIGHT,
    padding: [8, 56, 0, 0],
    legend: { show: false },
    cursor: { y: false },
    scales: {
      y: { range: (_, low, high) => range(Math.min(low, ...includes), Math.max(high, ...includes)) },
    },
    axes: [
      {
        ...axis,
        space: 130,
        values: (_, times) => times.map((time) => formatTime(time, times.at(-1) ?? time)),
      },
      { ...axis, size: 72, values: (_, values) => values.map(label) },
    ],
    series: [
      {},
      ...series.map((each) => ({
        stroke: resolved(each.colour),
        width: 2,
        // A sample between two gaps has no line.
        points: { size: 4 },
        ...(each.colour === "xms" ? { dash: [5, 4] } : { fill: resolved("usdm-wash") }),
      })),
    ],
  };
}

const range = (low: number, high: number): [number, number] => {
  const room = (high - low || high || 1) * 0.1;
  return [low === 0 ? 0 : low - room, high + room];
};

function Rows({ points, series, label }: PlotProps) {
  return (
    // biome-ignore lint/a11y/noNoninteractiveTabindex: makes a long table scrollable by keyboard
    <div className="table scroll plot-table" tabIndex={0}>
      <table>
        <thead>
          <tr>
            <th scope="col">{t("Time")}</th>
            {series.map((each) => (
              <th key={each.name} scope="col" className="number">
                {each.name}
              </th>
            ))}
          </tr>
        </thead>
        <tbody>
          {points.map(({ time, values }) => (
            <tr key={time}>
              <td>{formatTime(time, points.at(-1)?.time ?? time)}</td>
              {series.map((each, at) => (
                <td key={each.name} className="number">
                  {values[at] == null ? UNKNOWN : label(values[at])}
                </td>
              ))}
            </tr>
          ))}
        </tbody>
      </table>
    </div>
  );
}
