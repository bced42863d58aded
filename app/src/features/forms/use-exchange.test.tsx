import { bankBalances, mapQuery } from "mars-sdk";
import { expect, test } from "vitest";
import type { Exchange } from "../../actions/exchange";
import { network } from "../../test/network";
import { textOf } from "../../test/render";
import { useExchange } from "./use-exchange";

function Quote({ exchange }: { exchange: Exchange }) {
  location.search = "?pay=1USDM";
  const { shown, blank } = useExchange(exchange, false, false);
  return shown("get") || blank;
}

const asset = network.asset("XMS");
const outcome = { pays: [], gets: [{ asset, amount: 12_500_000_000n }], facts: [], calls: () => [] };
const exchange: Exchange = {
  verb: "Swap",
  exactOut: true,
  pays: [network.asset("USDM")],
  gets: [asset],
  previews: () => [mapQuery(bankBalances("mars1you"), () => ({ outcome }))],
};

test("a quote that has not arrived is not shown as 0", () => {
  expect(textOf(<Quote exchange={exchange} />, { answers: {}, now: 0 })).toBe("…");
  expect(textOf(<Quote exchange={{ ...exchange, previews: () => [] }} />, { answers: {}, now: 0 })).toBe("–");
});

test("a quote that can be edited has no separator, which a deleted digit would make a decimal mark", () => {
  expect(textOf(<Quote exchange={exchange} />, { answers: { bank: {} }, now: 0 })).toBe("12500");
});
