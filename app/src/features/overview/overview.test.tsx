import { expect, test } from "vitest";
import { textOf } from "../../test/render";
import { LaunchLink } from "./launch-link";
import { LendingRate } from "./rates";

const now = Date.UTC(2027, 0, 10, 12) / 1_000;

test("the launch is announced only while it takes deposits", () => {
  const notice = (changed: object, start = now) => {
    const event = { status: "open", funded: true, end: now + 86_400, ...changed };
    const genesis = { event, config: { terms: { start } } };
    return textOf(<LaunchLink />, { answers: { genesis }, now });
  };
  expect(notice({})).toContain("launch is open");
  expect(notice({}, now + 1)).toBe("");
  for (const shut of [{ end: now }, { funded: false }, { status: "cancelled" }])
    expect(notice(shut)).toBe("");
});

test("the lending rate is the best that a lender can take, or the card says why there is none", () => {
  const card = (dates: object) => textOf(<LendingRate />, { answers: { "fixed-income": { dates } }, now });
  const open = { date: now + 86_400, lend_rate: "550", notes: "30000000" };
  const unavailable = [{ date: now }, { closed: { code: "paused" } }, { notes: "999999" }].map((why) => ({
    ...open,
    lend_rate: "2000",
    ...why,
  }));
  expect(card({ dates: [...unavailable, open, { ...open, lend_rate: "1025" }] })).toContain(
    "Lend APR 10.25 % You can lend up to 29 USDM",
  );
  expect(card({ dates: unavailable })).toContain("No lending rate");
  expect(card(new Error("out of gas"))).toContain("cannot be read");
});
