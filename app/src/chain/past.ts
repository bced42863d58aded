// Past blocks and past state, as far as the node has not pruned them.

import { type Query, unlessRefused } from "mars-sdk";
import { spread } from "./history";
import type { Block, Live } from "./live";

/** Values at a time in seconds; null where one is unknown. */
export type Point = { time: number; values: (number | null)[] };

const toSeconds = (time = "") => Date.parse(time) / 1000;

/** The first and the last block that the node has. */
export async function keptBlocks(live: Live): Promise<{ earliest: Block; latest: Block }> {
  const { sync_info } = await live.rpc.call<{ sync_info: Record<string, string> }>("status");
  const block = (end: string) => ({
    height: Number(sync_info[`${end}_block_height`]),
    time: toSeconds(sync_info[`${end}_block_time`]),
  });
  return { earliest: block("earliest"), latest: block("latest") };
}

/** The time of a block in seconds; null if it is pruned. */
export const blockTime = (live: Live, height: number): Promise<number | null> =>
  live.cache.fetchQuery({
    queryKey: ["block time", height],
    staleTime: Number.POSITIVE_INFINITY,
    gcTime: 600_000,
    queryFn: async () => {
      const found = await unlessRefused(
        live.rpc.batched<{ header: { time: string } | null }>("header", { height: String(height) }),
      );
      return found?.header ? toSeconds(found.header.time) : null;
    },
  });

/** Values at heights as values at times, without those of pruned blocks. */
export async function dated(
  live: Live,
  rows: { height: number; values: Point["values"] }[],
): Promise<Point[]> {
  const points = await Promise.all(
    rows.map(async ({ height, values }) => ({ time: await blockTime(live, height), values })),
  );
  return points.filter((point): point is Point => point.time !== null);
}

/** The answer at a past height; undefined if that state is pruned, or the contract did not exist yet. */
export const queryPast = <T>(live: Live, query: Query<T>, height: number) =>
  unlessRefused(live.query(query, height));

/** A figure at up to `count` heights, evenly spread over the past for which the node answers `query`. */
export async function sampleState<T>(
  live: Live,
  query: Query<T>,
  count: number,
  figure: (state: T, height: number) => Promise<number | null>,
): Promise<Point[]> {
  const { earliest, latest } = await keptBlocks(live);
  // Nodes do not say how much state they keep. This finds its start to within a tenth of its length.
  let [tooOld, first] = [earliest.height - 1, latest.height];
  while (first - tooOld > Math.max(1, (latest.height - first) / 10)) {
    const middle = Math.floor((tooOld + first) / 2);
    if ((await queryPast(live, query, middle)) === undefined) tooOld = middle;
    else first = middle;
  }
  const rows = spread(latest.height - first + 1, count).map(async (number) => {
    const height = first + number - 1;
    const state = await queryPast(live, query, height);
    return { height, values: [state === undefined ? null : await figure(state, height)] };
  });
  return dated(live, await Promise.all(rows));
}
