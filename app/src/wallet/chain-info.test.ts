import { validateBasicChainInfoType as validate } from "@keplr-wallet/chain-validator";
import { Network, type NetworkFile } from "mars-sdk";
import { expect, onTestFinished, test, vi } from "vitest";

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
  expect(info.currencies).toContainEqual(expect.objectContaining(usdm));
  expect(info.feeCurrencies[0]).toMatchObject({ ...usdm, gasPriceStep: { average: 0.02 } });
  expect(info.stakeCurrency?.coinDenom).toBe("XMS");
});

const origin = "https://pay.example.org";

/** What Keplr keeps of a Mars chain's description. */
function described(changes: Partial<NetworkFile>, inXms: Partial<NetworkFile["assets"][number]> = {}) {
  vi.stubGlobal("location", { origin });
  onTestFinished(() => void vi.unstubAllGlobals());
  const staking = { staking_tokens: [{ denom: "uxms" }] };
  const assets = file.assets.map((each) =>
    each.symbol === "XMS" ? { ...each, base: "cw20:mars1xms", ...inXms } : each,
  );
  return validate(chainInfo(new Network({ ...withCoins().file, staking, assets, ...changes })));
}

test("wallets get the chain's name, and logos that the app serves", async () => {
  const info = await described({ pretty_name: "Mars Ecosystem" });
  expect(info.chainName).toBe("Mars Ecosystem");
  const served = Object.keys(import.meta.glob("../../public/logos/*")).map((path) =>
    path.replace("../../public", origin),
  );
  expect([info.chainSymbolImageUrl, ...info.currencies.flatMap((coin) => coin.coinImageUrl ?? [])]).toEqual(
    served,
  );
});

test("another chain gets none of our logos", async () => {
  const staking = { staking_tokens: [{ denom: "umars" }] };
  expect(JSON.stringify(await described({ staking, mars: { contracts: {} } }))).not.toContain("/logos/");
  const host = await described({ staking });
  expect(host.chainSymbolImageUrl).toBeUndefined();
});

test.each([
  ["mainnet", "example", undefined],
  ["testnet", undefined, true],
  ["devnet", undefined, true],
])("only real coins have a price: %s", async (network_type, id, isTestnet) => {
  const info = await described({ network_type }, { coingecko_id: "example" });
  expect([info.stakeCurrency?.coinGeckoId, info.isTestnet]).toEqual([id, isTestnet]);
});

test("a listed logo wins, and no flaw in a name, logo or id keeps a wallet from connecting", async () => {
  const png = "https://example.org/chain.png";
  const info = await described(
    { pretty_name: `${"Mars ".repeat(9)}Testnet`, logo_URIs: { png } },
    { coingecko_id: "", logo_URIs: { png: "https://example.org/my logo.png" } },
  );
  expect(info.chainName).toMatch(/^Mars .* Testnet$/);
  expect(info.chainSymbolImageUrl).toBe(png);
  expect(info.stakeCurrency?.coinImageUrl).toBe(`${origin}/logos/xms.png`);
  expect((await described({ pretty_name: " " })).chainName).toBe("Mars Test");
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
