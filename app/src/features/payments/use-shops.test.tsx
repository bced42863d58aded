import { expect, test } from "vitest";

import { textOf } from "../../test/render";
import { useShops } from "./use-shops";

const Numbers = () =>
  useShops()
    .value?.map(({ merchant }) => merchant)
    .join();

test("of 2,000 shops, the first, the newest and your own are read", () => {
  const all = Array.from({ length: 2000 }, (_, at) => ({ merchant: at + 1 }));
  const merchants = ({ start_after, limit }: { start_after: number; limit: number }) => ({
    merchants: all.slice(start_after, start_after + limit),
  });
  const answers = { payments: { merchants, count: all.length } };
  const text = textOf(<Numbers />, {
    answers,
    loads: { "own merchants": [7, 500] },
    now: 0,
    address: "mars1you",
  });
  expect(text).toMatch(/^1,2,.*,30,500,1951,.*,2000$/);
});
