import { expect, test } from "vitest";
import { network } from "../test/network";
import { readAddress } from "./form-address";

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
