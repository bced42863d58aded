// The app behind a proxy that throttles, lags, loses responses and forgets, as public nodes do.

import { expect, test } from "vitest";

import { field as protobufField } from "../../tests/e2e/unreliable.ts";
import { sees, sign, type } from "./act";
import { behindProxies, go } from "./public-node";

const scene = behindProxies();

test.each([
  { locale: "en-US", typed: "1,000.50", large: "1,000.5", small: "4.125" },
  { locale: "de-DE", typed: "1.000,50", large: "1.000,5", small: "4,125" },
])("$locale: each of the main flows happens once", async ({ locale, typed, large, small }) => {
  const { node, spare, stage } = scene();
  const page = await stage.open("/mint", { locale });
  await type(page, "You pay", typed, "USDC");
  await sign(page, `Mint ${large} USDM`);
  await sees(page, `You minted ${large} USDM for ${large} USDC.`);
  for (const [path, field, verb, done, symbol] of [
    ["/mint?way=redeem", "You pay", "Redeem", "redeemed", "USDM"],
    ["/stake", "You stake", "Stake", "staked", "XMS"],
    ["/swap?way=swap", "You pay", "Swap", "swapped", "USDM"],
    ["/mint?way=exit", "You pay", "Cash out", "cashed out", "USDM"],
  ] as const) {
    await go(page, path);
    await page.getByRole("heading", { level: 1, name: verb === "Stake" ? verb : "Sell USDM" }).waitFor();
    await type(page, field, small);
    await sign(page, `${verb} ${small} ${symbol}`);
    await sees(page, `You ${done} ${small} ${symbol}`);
  }
  expect(new Set([...node.transactions, ...spare.transactions]).size).toBe(5);
  expect(node.counts.lost + spare.counts.lost).toBeGreaterThan(0);
});

test("a transaction that is outbid gets a higher fee on request, also after a reload", async () => {
  const { node, spare, stage } = scene();
  const sent = new Set<string>();
  node.faults = {
    intercept: ({ params: { path, tx } = {} }) => {
      if (tx !== undefined) return sent.add(tx).size === 1 ? { code: 0 } : undefined;
      if (!path?.startsWith("/feemarket")) return undefined;
      const price = `${sent.size === 0 ? 4 : 40}${"0".repeat(16)}`;
      return { response: { value: protobufField(1, protobufField(2, price)).toString("base64") } };
    },
  };
  spare.faults = node.faults;
  const page = await stage.open("/mint?pay=9USDC");
  await sign(page, "Mint 9 USDM");
  await sees(page, "Blocks are full, and the network fee has risen.");
  await page.reload();
  await sees(page, "Blocks are full, and the network fee has risen.");
  expect(sent.size).toBe(1);
  await page.getByRole("button", { name: /^Raise the fee to / }).click();
  await sees(page, "You minted 9 USDM");
  expect(sent.size).toBe(2);
  await page.reload();
  await type(page, "You pay", "1");
  await page.getByRole("button", { name: "Mint 1 USDM" }).click({ trial: true });
  expect(await page.getByText("an earlier transaction").count()).toBe(0);
});
