import { expect, test } from "vitest";
import Treasury from "../../pages/treasury";
import { inspection, oracleOf } from "../../test/oracle";
import { textOf } from "../../test/render";
import { UsdmCard } from "./usdm-card";

const asset = { native: "uusdc" };
const held = "600000000000";
const treasury = {
  assets: { assets: [{ asset, held, cap: held, decimals: 6, level: "stable" }] },
  positions: { positions: [] },
  // The contract counts an asset without a current price as 0.
  solvency: { usdm_supply: held, external_low: "0", spend_left: "0", reserve: "0", unpriced: [asset] },
  simulate_claim_basket: { receipt: { usdm: "1000000000", paid: [{ asset, amount: "999500000" }] } },
};
const shown = (USDC: object, page = <UsdmCard />) =>
  textOf(page, { answers: { treasury, oracle: oracleOf({ USDC }) }, now: 0 });

test("a calm day shows what an exit pays, without urging one", () => {
  const text = shown(inspection("1"));
  expect(text).toContain("1 USDM pays $0.9995 now");
  expect(text).not.toContain("Exit to the assets");
});

test("USDC is not taken for a dollar", () => {
  expect(shown(inspection("0.88"))).toMatch(
    /pays \$0\.8795 now.*Exit to the assets.*\$528,000 of assets.* 88 %/,
  );
});

test.each(["paused", "no_price"] as const)("a price that is refused as %s counts, with its age", (code) => {
  const price = inspection("1", code, 125);
  expect(shown(price)).toMatch(
    /\$0\.9995 at the last prices.*2 minutes ago.*Exit to the assets.*\$600,000 of assets/,
  );
  expect(shown(price, <Treasury />)).toMatch(/\$600,000 of assets back 600,000 USDM.*2 minutes ago/);
});

test("an unknown price gives no figure in dollars", () => {
  const [card, page] = [shown({ price: null }), shown({ price: null }, <Treasury />)];
  expect(card).toMatch(/pays 999\.5 USDC.*Exit to the assets/);
  for (const text of [card, page]) {
    expect(text).toContain("the price is unknown: USDC");
    expect(text).not.toMatch(/[$%]/);
  }
});
