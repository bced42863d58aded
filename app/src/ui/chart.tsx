import type { Point } from "../chain/past";
import { Answer } from "./answer";
import type { Answered } from "./hooks";
import { Plot, type PlotProps } from "./plot";

/** A chart of history, or the reason why there is none. */
export function Chart({
  of,
  empty,
  ...plot
}: Omit<PlotProps, "points"> & { of: Answered<Point[]>; empty: string }) {
  return (
    <Answer of={of} height="17.5rem" empty={empty} hasContent={(points) => points.length > 1}>
      {(points) => <Plot points={points} {...plot} />}
    </Answer>
  );
}
