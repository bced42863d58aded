import { validateBasicChainInfoType as validate } from "@keplr-wallet/chain-validator";
import { Network } from "mars-sdk";
import { expect, test } from "vitest";

import local from "../../../packages/marsd/assets/network.json?raw";
import { file, network, withCoins } from "../test/network";
import { chainInfo } from "./chain-info";

test("Keplr accepts the description of each kind of chain", async () => {
  for (const each of [network, withCoins(), withCoins(false), new Network(JSON.parse(local))]) {
    await validate(chainInfo(each));
  }
});

test("USDM and XMS are currencies where they are coins", async () => {
  const staking = { staking_tokens: [{ denom: "uxms" }] };
  const info = await validate(chainInfo(new Network({ ...withCoins().file, staking })));
  const usdm = { coinDenom: "USDM", coinMinimalDenom: "uusdm", coinDecimals: 6 };
  expect(info.currencies).toContainEqual(usdm);
  expect(info.feeCurrencies[0]).toMatchObject({ ...usdm, gasPriceStep: { average: 0.02 } });
  expect(info.stakeCurrency?.coinDenom).toBe("XMS");
});

const keyed = "https://rpc.test/?key=1";

test.each([
  [{ apis: { ...file.apis, rest: [] } }, { rest: "" }],
  [{ apis: { ...file.apis, rpc: [{ address: keyed }] } }, { rpc: keyed }],
  [{ chain_id: "mars-1-1" }, { chainId: "mars-1-1" }],
])("what Keplr refuses is explained before it is asked: %j", async (inFile, inInfo) => {
  await expect(validate({ ...chainInfo(network), ...inInfo })).rejects.toThrow();
  expect(() => chainInfo(new Network({ ...file, ...inFile }))).toThrow(/^Wallets /);
});
