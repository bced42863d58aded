import type { AccountResponse } from "mars-sdk/schema/vesting";
import { expect, test } from "vitest";

import { allReleased, releases } from "./vesting";

const MONTH = 30 * 86_400;
const monthly = { start: { at: 1_000 }, period: MONTH, count: 12 };

test("a schedule tells its next part and its end", () => {
  const end = 1_000 + 12 * MONTH;
  expect(releases(monthly, undefined, 0)?.next).toBe(1_000 + MONTH);
  expect(releases(monthly, undefined, 1_000 + MONTH)).toEqual({ from: 1_000, end, next: 1_000 + 2 * MONTH });
  expect(releases(monthly, undefined, end)?.next).toBeUndefined();
  expect(releases({ ...monthly, period: 1 }, undefined, 2_000)?.next).toBeUndefined();
});

test("what waits for the launch has no dates yet", () => {
  const waiting = { ...monthly, start: "at_launch" as const };
  expect(releases(waiting, undefined, 0)).toBeUndefined();
  expect(releases(waiting, 5, 0)?.from).toBe(5);
});

test("all is released with the last part of grants and rewards", () => {
  const grant = { schedule: monthly, total: "1", released: "0" };
  const harvest = { next_release: 500_000_000, part: "1", parts_left: 3 };
  const account = { grants: [grant], harvests: [harvest] } as unknown as AccountResponse;
  expect(allReleased(account, undefined, 0)).toBe(500_000_000 + 2 * 259_200);
  const waiting = { ...grant, schedule: { ...monthly, start: "at_launch" as const } };
  expect(allReleased({ ...account, grants: [grant, waiting] }, undefined, 0)).toBeUndefined();
  expect(allReleased({ ...account, grants: [], harvests: [] }, undefined, 0)).toBeUndefined();
});
