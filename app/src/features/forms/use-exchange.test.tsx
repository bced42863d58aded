import { bankBalances, mapQuery } from "mars-sdk";
import { expect, test } from "vitest";
import type { Exchange } from "../../actions/exchange";
import { network } from "../../test/network";
import { textOf } from "../../test/render";
import { useExchange } from "./use-exchange";

function Quote({ exchange }: { exchange: Exchange }) {
  location.search = "?pay=1USDM";
  return useExchange(exchange, false, false).shown("get");
}

test("a quote that can be edited has no separator, which a deleted digit would make a decimal mark", () => {
  const asset = network.asset("XMS");
  const outcome = { pays: [], gets: [{ asset, amount: 12_500_000_000n }], facts: [], calls: () => [] };
  const exchange: Exchange = {
    verb: "Swap",
    exactOut: true,
    pays: [network.asset("USDM")],
    gets: [asset],
    previews: () => [mapQuery(bankBalances("mars1you"), () => ({ outcome }))],
  };
  expect(textOf(<Quote exchange={exchange} />, { answers: { bank: {} }, now: 0 })).toBe("12500");
});
