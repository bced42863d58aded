// Keplr's code and the web app, which reach marschaind only through nginx.

import { readFile } from "node:fs/promises";
import { coins, type OfflineSigner } from "@cosmjs/proto-signing";
import { calculateFee, SigningStargateClient } from "@cosmjs/stargate";
import { MsgSend } from "cosmjs-types/cosmos/bank/v1beta1/tx";
import { TxRaw } from "cosmjs-types/cosmos/tx/v1beta1/tx";
import { Mars } from "mars-sdk";
import { expect, test } from "vitest";
import { chainInfo } from "../../src/wallet/chain-info";
import { sees, sign } from "../act";
import { type Extension, openKeplr } from "../keplr/extension";
import { repository, start } from "../processes";
import { Stage } from "../stage";
import { file, marsd, newAccount, proxy } from "./network";

type Provider = Extension["provider"];
type ChainInfo = Parameters<Provider["experimentalSuggestChain"]>[0];
type BroadcastMode = Parameters<Provider["sendTx"]>[2];

const deployer = await marsd("keys show deployer --address");

test.each([
  ["succeeded", 1_000_000, /^Tx succeeds/, 996_000n],
  ["failed in its block", 3_000_000, /^Tx failed.*insufficient funds/, 1_996_000n],
])("Keplr learns over the websocket that its payment %s", async (_, amount, result, balance) => {
  const { wallet, address } = await newAccount("2USDC");
  const { provider, notifications, shows } = await openKeplr(wallet.mnemonic);
  await provider.experimentalSuggestChain(chainInfo(new Mars(file).network) as ChainInfo);
  // Keplr declares account numbers as `Long`, and also takes CosmJS's `bigint`.
  const signer = provider.getOfflineSigner(file.chain_id, {
    preferNoSetFee: true,
    disableBalanceCheck: true,
  }) as unknown as OfflineSigner;
  const client = await SigningStargateClient.connectWithSigner(proxy, signer);
  const value = { fromAddress: address, toAddress: deployer, amount: coins(amount, "uusdc") };
  const signed = await client.sign(
    address,
    [{ typeUrl: MsgSend.typeUrl, value }],
    calculateFee(200_000, "0.02uusdc"),
    "",
  );

  await provider.sendTx(file.chain_id, TxRaw.encode(signed).finish(), "sync" as BroadcastMode);
  await expect.poll(() => notifications).toHaveLength(2);
  expect(notifications).toEqual([expect.stringMatching(/^Tx is pending/), expect.stringMatching(result)]);
  await expect.poll(() => shows(file.chain_id, "uusdc"), { interval: 500 }).toBe(balance);
});

test("the web app mints and sends with Keplr, and nginx refuses none of its requests", async ({
  onTestFinished,
}) => {
  const keplr = await openKeplr((await newAccount("100USDC")).wallet.mnemonic);
  const [app, { app: url }] = await start<{ app: string }>(["app", "--port", "0"], {});
  const stage = await Stage.of({ rpc: proxy, stop: async () => {} }, url, app);
  onTestFinished(() => stage.end());
  const prices = (await readFile(`${repository}deploy/prices`, "utf8")).match(/^\w+=.+/gm) ?? [];
  await marsd(`tx oracle feed ${prices.join(" ")} --from feeder1 --from feeder2 --from feeder3 --yes`);

  const page = await stage.open("/mint?pay=50USDC", { wallet: keplr.install });
  await sign(page, "Mint 50 USDM");
  await sees(page, "You minted 50 USDM");
  expect(await keplr.shows(file.chain_id, "uusdm")).toBe(50_000_000n);

  await page.goto(`${url}/send?pay=20USDM`);
  await page.getByLabel(/^To\b/).fill(deployer);
  await sign(page, "Send 20 USDM");
  await sees(page, "You sent 20 USDM");
  expect(stage.faults).toEqual([]);
});
