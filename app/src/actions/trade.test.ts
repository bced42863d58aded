import type { TradeQuote } from "mars-sdk";
import { expect, test } from "vitest";
import { network } from "../test/network";
import { outcomeOf } from "./trade";

test("the quote's own values decide whether a loss needs consent", () => {
  const pays = { asset: network.asset("BTC"), amount: 1_000_000n };
  const gets = [{ asset: network.asset("USDM"), amount: 300_000_000n }];
  const quote: Partial<TradeQuote> = {
    way: "swap",
    pays,
    gets,
    minReceived: gets,
    route: [],
    getsValue: 300_000_000n,
  };
  const warning = (paysValue: bigint) =>
    outcomeOf(network, { ...quote, paysValue } as TradeQuote, "pay").warning;
  expect(warning(600_000_000n)).toMatchObject({ severe: true, loss: 5_000n });
  expect(warning(301_000_000n)).toBeUndefined();
});
