import { expect, test } from "vitest";
import { network } from "../../test/network";
import { fixedPrice, inspection, oracleOf } from "../../test/oracle";
import { type Answers, textOf } from "../../test/render";
import { treasury } from "../../test/treasury";
import { Guarantees } from "./guarantees";
import { LaunchLink } from "./launch-link";
import { Risks } from "./risks";
import { Uses } from "./uses";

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

test("the lending offer waits for the first figure", () => {
  const loads = { "lending offer": { date: now + 86_400, rate: 820n } };
  const oracle = oracleOf({ USDC: fixedPrice() });
  const card = (answers: Answers) => textOf(<Uses />, { answers, loads, now });
  expect(card({ treasury, oracle })).toContain("Lend 1,000 USDM at 8.2 % a year until");
  expect(card({ oracle })).toContain("Lend and borrow At a fixed rate Earn");
});

test("the risks name the missing audit and each backing asset", () => {
  const [usdc] = treasury.assets.assets;
  const shown = (USDC: object, ...assets: unknown[]) =>
    textOf(<Risks />, {
      answers: {
        treasury: { ...treasury, assets: { assets } },
        oracle: oracleOf({ USDC, BTC: inspection("60000") }),
      },
      now: 0,
    });
  expect(shown(fixedPrice(), usdc)).toContain("not been audited. If USDC falls, USDM falls too.");
  expect(shown(inspection("1"), usdc)).toContain("If USDC falls, USDM falls too.");
  expect(shown(fixedPrice(), { ...usdc, held: "0" })).toContain("If USDC falls");
  expect(shown(inspection("1"), usdc, { ...usdc, asset: network.asset("BTC").id })).toContain(
    "If USDC or BTC falls, USDM can fall too.",
  );
});

test("not everybody can cash out at once while the treasury has assets in a pool", () => {
  const shown = (positions: object[]) =>
    textOf(<Guarantees />, { answers: { treasury: { positions: { positions } } }, now });
  expect(shown([{ fair: ["0", "0"] }])).toContain("Everybody can cash out");
  expect(shown([{ fair: ["0", "1"] }])).not.toContain("Everybody can cash out");
});

test("nothing is guaranteed while one contract is older", () => {
  const shown = (older: string[]) =>
    textOf(<Guarantees />, { answers: {}, loads: { "older contracts": older }, now });
  expect(shown([])).toContain("The guarantees");
  expect(shown(["governance"])).toBe("");
});
