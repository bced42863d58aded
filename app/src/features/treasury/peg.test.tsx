import { renderToStaticMarkup } from "react-dom/server";
import { expect, test } from "vitest";
import { parseDecimal } from "../../money/amount";
import { Peg } from "./peg";

const shown = (dollars: bigint | undefined) =>
  renderToStaticMarkup(<Peg price={parseDecimal("1.1")} symbol="USDC" dollars={dollars} />);

test("USDC is not taken for a dollar", () => {
  expect(shown(parseDecimal("0.88"))).toContain("trades at $0.9680");
  expect(shown(undefined)).toContain("trades at 1.10 USDC");
  expect(shown(undefined)).not.toContain("$");
});
