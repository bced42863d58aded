import { expect, test } from "vitest";
import Treasury from "../../pages/treasury";
import { network } from "../../test/network";
import { fixedPrice, inspection, oracleOf } from "../../test/oracle";
import { textOf } from "../../test/render";
import { reserve_limits, treasury } from "../../test/treasury";
import { Worth } from "../figures/worth";
import { UsdmCard } from "./usdm-card";

const shown = (USDC: object, page = <UsdmCard />, changed = {}) =>
  textOf(page, {
    answers: { treasury: { ...treasury, ...changed }, oracle: oracleOf({ USDC, XMS: inspection("0.25") }) },
    now: 0,
  });

test("a calm day shows what an exit pays, without urging one", () => {
  const text = shown(inspection("1"));
  expect(text).toContain("Cash out at any time, for 0.05 %");
  expect(text).not.toContain("Cash out at the treasury");
});

test("USDC is not taken for a dollar", () => {
  expect(shown(inspection("0.88"))).toMatch(
    /cashes out for \$0\.8795 now.*Cash out at the treasury.*\$528,000 of assets.* 88 %/,
  );
});

test("USDM is worth no more than its backing has fallen to", () => {
  const worth = (usdc: string) => shown(inspection(usdc), <Worth of={[network.amount("100USDM")]} />).trim();
  expect(["1.01", "0.995", "0.9"].map(worth)).toEqual(["$100.00", "$100.00", "$90.00"]);
});

test("USDM is not taken for a dollar while a part of its backing is unknown", () => {
  const btc = { asset: network.asset("BTC").id, held: "10000", decimals: 8, level: "gold" };
  const worth = (USDC: object, assets: object | undefined) =>
    textOf(<Worth of={[network.amount("100USDM")]} />, {
      answers: { treasury: { ...treasury, assets }, oracle: oracleOf({ USDC, BTC: {} }) },
      now: 0,
    }).trim();
  const both = { assets: [...treasury.assets.assets, btc] };
  expect([inspection("1"), inspection("0.9"), {}].map((usdc) => worth(usdc, both))).toEqual([
    "$100.00",
    "$90.00",
    "",
  ]);
  expect([undefined, new Error("down")].map((assets) => worth(inspection("1"), assets))).toEqual(["", ""]);
});

test.each(["paused", "no_price"] as const)("a price that is refused as %s counts, with its age", (code) => {
  const price = inspection("1", code, 125);
  expect(shown(price)).toMatch(
    /\$0\.9995 at the last prices.*2 minutes ago.*Cash out at the treasury.*\$600,000 of assets/,
  );
  expect(shown(price, <Treasury />)).toMatch(/\$600,000 of assets back 600,000 USDM.*2 minutes ago/);
});

test("an unknown price gives no figure in dollars", () => {
  const [card, page] = [shown({ price: null }), shown({ price: null }, <Treasury />)];
  expect(card).toMatch(/gets you 999\.5 USDC.*Cash out at the treasury/);
  for (const text of [card, page]) {
    expect(text).toContain("the price is unknown: USDC");
    expect(text).not.toMatch(/[$%]/);
  }
});

test.each([undefined, "paused"] as const)(
  "a fixed price gives figures in USDC, and no age (refusal: %s)",
  (code) => {
    const [card, page] = [shown(fixedPrice(code)), shown(fixedPrice(code), <Treasury />)];
    expect(card).toContain(code ? "1 USDM cashes out for 0.9995 USDC" : "Cash out at any time, for 0.05 %");
    expect(card).toMatch(/1,000 USDM gets you 999\.5 USDC.*600,000 USDC for 600,000 USDM/);
    expect(page).toMatch(/600,000 USDC back 600,000 USDM.*Surplus 0 USDC/);
    for (const text of [card, page]) {
      expect(text).toContain("assumes that USDC is worth $1.00");
      expect(text).not.toMatch(/Stablecoins|second|not current|last prices/);
    }
  },
);

test("XMS for spent backing is not counted as USDC", () => {
  const paid = [
    { asset: network.asset("USDC").id, amount: "900000000" },
    { asset: network.asset("XMS").id, amount: "398000000" },
  ];
  const simulate_claim_basket = { receipt: { usdm: "1000000000", paid } };
  expect(shown(fixedPrice(), <UsdmCard />, { simulate_claim_basket })).toContain(
    "1,000 USDM gets you 900 USDC and 398 XMS",
  );
});

test("the reserve's limits are shown if the treasury has any", () => {
  const page = (answer: object) => shown(inspection("1"), <Treasury />, { reserve_limits: answer });
  expect(page(reserve_limits)).toMatch(/100,000 XMS a day.*40,000 XMS.*0\.6 XMS per USDM/);
  expect(page({ limits: null })).not.toContain("at most");
});

test.each([
  ["Yes", { receipt: {} }],
  ["Paused", { refusal: { code: "paused" } }],
  ["No", { refusal: { code: "asset_cap" } }],
  ["–", undefined],
])("an asset is accepted only if the treasury would mint with it: %s", (word, simulation) => {
  expect(shown(fixedPrice(), <Treasury />, { required_for_mint: { simulation } })).toContain(
    `600,000 ${word} `,
  );
});

test("a sole coin has no bar of shares", () => {
  for (const page of [undefined, <Treasury key="page" />]) {
    expect(shown(fixedPrice(), page)).not.toContain("USDC 100 %");
    expect(shown(inspection("1"), page)).toContain("Stablecoins 100 %");
  }
});
