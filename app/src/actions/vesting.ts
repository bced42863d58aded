import type { AccountResponse, Schedule } from "mars-sdk/schema/vesting";

/** Seconds between two parts of a harvest. */
const HARVEST_PERIOD = 259_200;
/** Steps that are shorter look continuous. */
const CONTINUOUS = 3_600;

/** When a schedule releases its XMS. Undefined while it waits for the launch. */
export function releases({ start, period, count }: Schedule, launchedAt: number | undefined, now: number) {
  const from = start === "at_launch" ? launchedAt : start.at;
  if (from === undefined) return undefined;
  const end = from + period * count;
  const done = Math.max(0, Math.floor((now - from) / period));
  const next = period < CONTINUOUS || now >= end ? undefined : from + period * (done + 1);
  return { from, end, next };
}

/** When the last part of everything is released. Undefined if something waits for the launch, or nothing is left. */
export function allReleased(
  { grants, harvests }: AccountResponse,
  launchedAt: number | undefined,
  now: number,
) {
  const ends = [
    ...grants.map(({ schedule }) => releases(schedule, launchedAt, now)?.end),
    ...harvests.map(({ next_release, parts_left }) => next_release + (parts_left - 1) * HARVEST_PERIOD),
  ];
  const known = ends.filter((end) => end !== undefined);
  return known.length === 0 || known.length < ends.length ? undefined : Math.max(...known);
}
