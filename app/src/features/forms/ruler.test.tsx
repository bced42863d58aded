import { expect, test } from "vitest";
import { network } from "../../test/network";
import { textOf } from "../../test/render";
import { Ruler } from "./ruler";

test("a limit in BTC keeps its digits", () => {
  const { asset, amount: left } = network.amount("0.75BTC");
  const limit = { name: "Cap", asset, total: 2n * left, left, note: "" };
  const text = textOf(<Ruler limit={limit} takes={0n} binds={false} />, { answers: {}, now: 0 });
  expect(text).toContain("0.75 BTC left 1.5");
});
