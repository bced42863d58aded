import { expect, test } from "vitest";
import { network } from "../../test/network";
import { textOf } from "../../test/render";
import { AccountPreview } from "./account-preview";

function preview(bank: Record<string, bigint>): string {
  const tokens = network.assets.flatMap(({ id }) =>
    "cw20" in id ? [[id.cw20.replace("mars1", ""), { balance: { balance: "0" } }]] : [],
  );
  return textOf(<AccountPreview name="" address="mars1you" />, {
    now: 0,
    answers: { ...Object.fromEntries(tokens), bank },
  });
}

test("an account without USDM does not pass for an empty one", () => {
  expect(preview({ uusdc: 7_000_000n })).toMatch(/^ 7.00 USDC mars1you/);
  expect(preview({})).toMatch(/Nothing to spend .* staked, lent or on other chains are not shown/);
});
