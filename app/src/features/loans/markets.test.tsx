import type { DateResponse } from "mars-sdk/schema/fixed-income";
import { expect, test } from "vitest";
import { textOf } from "../../test/render";
import { Markets } from "./markets";

const market = {
  date: 365 * 86_400,
  cash: "60000000000",
  notes: "40000000000",
  room: "55000000000",
  borrow_rate: "840",
  lend_rate: "760",
  issued: "40000000000",
  lost: "0",
  terms: { floor: 200, slope: 1_500, fee: 500, min_debt: "100000000" },
} as DateResponse;

test.each([
  ["is open", false, "20000000000", "from 9.17 % 18,005 USDM"],
  ["is paused", true, "20000000000", "– 0 USDM"],
  ["has no room for the minimum debt", false, "99000000", "– 0 USDM"],
])("the list when borrowing %s", (_, paused, cap, offer) => {
  const collateral = { collateral: [{ open: true, cap, debt: "0" }] };
  const text = textOf(
    <Markets dates={[market.date]} markets={[market]} providing={false} chosen={0} choose={() => {}} />,
    {
      answers: { "fixed-income": { collateral, pauses: { pauses: [{ switch: "borrow", paused }] } } },
      now: 0,
    },
  );
  expect(text).toContain(`Borrow APR ${offer} available Lend APR up to 8.22 %`);
});
