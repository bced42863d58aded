import type { Point } from "../../chain/past";
import type { Answered } from "../../state/hooks";
import { Plot, type PlotProps } from "../../ui/plot";
import { Answer } from "./answer";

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
