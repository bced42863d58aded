// A line chart of a few dozen points, as SVG.

import { useState } from "preact/compat";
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

/** XMS is dashed, so that colour is not needed to tell it from USDM. The data is available as a table. */
export function Plot(props: PlotProps) {
  const { series } = props;
  const [table, show] = useState(false);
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
      {table ? <Rows {...props} /> : <Lines {...props} />}
    </figure>
  );
}

/** A few round numbers that enclose the values, the highest first. */
function ticksOf(values: number[]): number[] {
  const [low, high] = [Math.min(...values), Math.max(...values)];
  const rough = (high - low || high || 1) / 5;
  const power = 10 ** Math.floor(Math.log10(rough));
  const step = power * ([1, 2, 5].find((factor) => factor * power >= rough) ?? 10);
  const first = Math.floor(low / step);
  const last = Math.max(first + 1, Math.ceil(high / step));
  return Array.from({ length: last - first + 1 }, (_, at) => (last - at) * step);
}

function Lines({ name, points, series, label, includes = [] }: PlotProps) {
  const ticks = ticksOf([
    ...includes,
    ...points.flatMap(({ values }) => values.filter((each) => each !== null)),
  ]);
  const [top = 1, bottom = 0, start = 0, end = 0] = [
    ticks[0],
    ticks.at(-1),
    points[0]?.time,
    points.at(-1)?.time,
  ];
  const x = (time: number) => `${(100 * (time - start)) / (end - start || 1)}%`;
  const y = (value: number) => `${(100 * (top - value)) / (top - bottom)}%`;
  return (
    <div className="plot" role="img" aria-label={name}>
      <div className="plot-values">
        {ticks.map((tick) => (
          <span key={tick}>{label(tick)}</span>
        ))}
      </div>
      <svg aria-hidden="true">
        {ticks.map((tick) => (
          <line key={tick} x2="100%" y1={y(tick)} y2={y(tick)} />
        ))}
        {series.map(({ colour }, column) =>
          points.map(({ time, values }, at) => {
            const next = points[at + 1];
            const [value, nextValue] = [values[column], next?.values[column]];
            return (
              value != null && (
                <g key={time} className={colour}>
                  {next && nextValue != null && (
                    <line x1={x(time)} y1={y(value)} x2={x(next.time)} y2={y(nextValue)} />
                  )}
                  <circle cx={x(time)} cy={y(value)} r="2.5">
                    <title>{`${formatTime(time, end)}: ${label(value)}`}</title>
                  </circle>
                </g>
              )
            );
          }),
        )}
      </svg>
      <div className="plot-times">
        <span>{formatTime(start, end)}</span>
        <span>{formatTime(end, end)}</span>
      </div>
    </div>
  );
}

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
