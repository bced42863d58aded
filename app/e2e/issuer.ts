// The embedded chain has no IBC. Here its USDC seems to come from the chain noble-1, for which the same node answers.
// The test takes the relayer's place, and hands the signed order to the real gateway.

import { Tx } from "cosmjs-types/cosmos/tx/v1beta1/tx";
import { MsgTransfer } from "cosmjs-types/ibc/applications/transfer/v1/tx";
import type { Event, NetworkFile } from "mars-sdk";
import { fromBase64, toBase64 } from "mars-sdk/wire";
import type { Page } from "playwright-core";
import { channel, clientOf, message } from "../../sdk/test/protobuf";
import { voucher } from "../src/actions/channels";
import { Chain } from "./chain";

/** A chain with the protocol, whose USDC has come over channel-0. */
export async function chainWithIssuer(): Promise<Chain> {
  const chain = await Chain.start();
  const file = await chain.network();
  const usdc = voucher({ port: "transfer", channel: "channel-0" }, "uusdc");
  const here: NetworkFile = JSON.parse(JSON.stringify(file).replaceAll("uusdc", usdc));
  const apis = { ...file.apis, rpc: [{ address: `${chain.rpc}/noble` }] };
  const noble = { ...file, chain_id: "noble-1", chain_name: "noble", apis, mars: { contracts: {} } };
  await chain.writeNetwork({ ...here, mars: { ...here.mars, chains: [noble] } });
  try {
    await chain.marsd("dev", "set-balance", "deployer", "10000000USDC");
    await chain.marsd("deploy", "deploy/local.toml", "--yes");
  } catch (error) {
    await chain.stop();
    throw error;
  }
  return chain;
}

/** By the last part of a query's path. */
const ANSWERS: Record<string, Uint8Array> = {
  Channels: message([1, channel("transfer/channel-0", "transfer/channel-1")]),
  Channel: message([1, channel("transfer/channel-0", "transfer/channel-1")]),
  ChannelClientState: clientOf("noble-1"),
  Denom: message([1, message([1, "uusdc"], [3, message([1, "transfer"], [2, "channel-0"])])]),
  Simulate: message([1, message([2, 100_000])]),
};

type Call = { id: number; params?: { path?: string; tx?: string; query?: string } };

/** Shows the page both chains. Adds the transfers that it signs to `signed`. Searches on Noble find `events`. */
export async function pretendIssuer(
  page: Page,
  chain: Chain,
  signed: MsgTransfer[],
  events: Event[] = [],
  clientStatus = "Active",
  more: typeof ANSWERS = {},
): Promise<void> {
  const answers: typeof ANSWERS = { ...ANSWERS, ClientStatus: message([1, clientStatus]), ...more };
  await page.route(`${chain.rpc}/**`, async (route) => {
    const calls: Call[] = [route.request().postDataJSON()].flat();
    const tx = calls.find(({ params }) => params?.tx)?.params?.tx;
    if (tx) {
      // The broadcast stays unanswered.
      for (const { value } of Tx.decode(fromBase64(tx)).body?.messages ?? [])
        signed.push(MsgTransfer.decode(value));
      return;
    }
    try {
      const response = await route.fetch({ url: chain.rpc });
      const chainId = route.request().url().includes("noble") ? "noble-1" : "mars-local-1";
      const json = JSON.parse((await response.text()).replaceAll("mars-local-1", chainId));
      for (const reply of [json].flat()) {
        const { path, query } = calls.find(({ id }) => id === reply.id)?.params ?? {};
        if (chainId === "noble-1" && events.some(({ type }) => query?.startsWith(type)))
          reply.result.txs = [{ hash: "00", height: "1", tx_result: { code: 0, events } }];
        const value = answers[path?.split("/")[2] ?? ""];
        if (value) Object.assign(reply.result.response, { code: 0, value: toBase64(value) });
      }
      await route.fulfill({ response, json });
    } catch {
      // The page keeps polling while the test closes it.
      await route.abort().catch(() => {});
    }
  });
}
