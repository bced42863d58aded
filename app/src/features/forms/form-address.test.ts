import { expect, test } from "vitest";
import { network } from "../../test/network";
import { readAddress, withPair } from "./form-address";

test.each([
  ["?pay=XMS", "XMS USDM"],
  ["?get=USDM", "XMS USDM"],
  ["?pay=5XMS&get=XMS", "XMS USDM"],
  ["", "USDM XMS"],
])("%s opens two different assets", (search, pair) => {
  const assets = [network.asset("USDM"), network.asset("XMS")];
  const { pay, get } = readAddress(search, assets, assets.toReversed());
  expect(`${pay?.symbol} ${get?.symbol}`).toBe(pair);
});

test.each([
  ["1,500", ""],
  ["1.500", "1.500"],
  ["4,50", "4,50"],
])("a link for %s never means different amounts to different readers", (amount, text) => {
  expect(readAddress(`?pay=${amount}USDM`, [network.asset("USDM")], []).text).toBe(text);
});

test("links that name one asset or none get the usual pair", () => {
  const pair = (search: string) => withPair(new URLSearchParams(search), ["USDM", "XMS"]);
  expect(pair("way=redeem&pay=8000")).toBe("way=redeem&pay=8000USDM&get=XMS");
  expect(pair("get=5USDM")).toBe("get=5USDM&pay=XMS");
  expect(pair("pay=1BTC")).toBe("pay=1BTC&get=USDM");
});
