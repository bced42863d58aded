// Past blocks and past state, as far as the node has not pruned them.

import { type Query, unlessRefused } from "mars-sdk";
import type { Block, Live } from "./live";

/** Values at a time in seconds; null or missing where one is unknown. */
export type Point = { time: number; values: (number | null)[] };

/** How many blocks `recentBlocks` looks at in a round. They fit into one request. */
const PROBES = 9;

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

/**
 * The lower height for a search of the last `seconds`. Every block that is newer than the time `since` is above
 * `after`, and so are some older ones. `since` is later than asked for if the node refuses the blocks before it.
 */
export async function recentBlocks(
  live: Live,
  { earliest, latest }: { earliest: Block; latest: Block },
  seconds: number,
): Promise<{ after: number; since: number }> {
  const since = latest.time - seconds;
  if (earliest.time > since) return { after: earliest.height - 1, since };
  const depth = ({ height }: { height: number }): number => latest.height + 1 - height;
  let inside = latest;
  let outside: { height: number; time: number | null } = earliest;
  // Chains halt and change their pace, so the height cannot be calculated. With depths that grow by a constant
  // factor, two rounds narrow a billion blocks down to a quarter of the period.
  for (let round = 0; round < 2; round++) {
    const factor = (depth(outside) / depth(inside)) ** (1 / (PROBES + 1));
    const probes = await Promise.all(
      Array.from({ length: PROBES }, async (_, at) => {
        const height = latest.height + 1 - Math.round(depth(inside) * factor ** (at + 1));
        return { height, time: await blockTime(live, height) };
      }),
    );
    inside = probes.findLast((each): each is Block => each.time !== null && each.time > since) ?? inside;
    outside = probes.find(({ height }) => height < inside.height) ?? outside;
  }
  return { after: outside.height, since: outside.time === null ? inside.time : since };
}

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

/** Figures at up to `count` times, evenly spread over the past for which the node answers `query`. */
export async function sampleState<T>(
  live: Live,
  query: Query<T>,
  count: number,
  figures: (state: T, height: number) => Promise<Point["values"]>,
): Promise<Point[]> {
  const { earliest, latest } = await keptBlocks(live);
  // Nodes do not say how much state they keep. This finds its start to within a tenth of its duration.
  let [tooOld, first] = [{ ...earliest, height: earliest.height - 1 }, latest];
  while (first.height - tooOld.height > 1 && first.time - tooOld.time > (latest.time - first.time) / 10) {
    const height = Math.floor((tooOld.height + first.height) / 2);
    const [state, time] = await Promise.all([queryPast(live, query, height), blockTime(live, height)]);
    if (state === undefined || time === null) tooOld = { height, time: time ?? tooOld.time };
    else first = { height, time };
  }
  const rows = (await evenInTime(live, first.height, latest.height, count)).map(async (height) => {
    const state = await queryPast(live, query, height);
    return { height, values: state === undefined ? [] : await figures(state, height) };
  });
  return dated(live, await Promise.all(rows));
}

/** Up to `count` heights from `first` to `last`. Chains halt and change their pace, so even heights may not do. */
async function evenInTime(live: Live, first: number, last: number, count: number): Promise<number[]> {
  let heights = spread(last - first + 1, count).map((number) => first + number - 1);
  for (let round = 0; round < 3; round++) {
    const probes = heights.map(async (height) => ({ height, time: await blockTime(live, height) }));
    const blocks = (await Promise.all(probes)).filter((block): block is Block => block.time !== null);
    const gaps = blocks.slice(1).map((to, at) => ({ from: blocks[at] ?? to, to }));
    const start = blocks[0]?.time ?? 0;
    const step = ((blocks.at(-1)?.time ?? 0) - start) / (count - 1);
    if (gaps.every(({ from, to }) => to.time - from.time <= 2 * step || to.height === from.height + 1)) break;
    const guesses = Array.from({ length: count - 1 }, (_, at) => {
      const time = start + at * step;
      const gap = gaps.find(({ to }) => to.time > time);
      if (gap === undefined) return last;
      const { from, to } = gap;
      return (
        from.height + Math.round(((to.height - from.height) * (time - from.time)) / (to.time - from.time))
      );
    });
    heights = [...new Set([...guesses, last])];
  }
  return heights;
}

/** At most `count` of the numbers from 1 to `total`, with the first and the last: 1, 4, 7, 10. */
export function spread(total: number, count: number): number[] {
  if (total <= count) return Array.from({ length: total }, (_, at) => at + 1);
  return Array.from({ length: count }, (_, at) => 1 + Math.round((at * (total - 1)) / (count - 1)));
}
