// The embedded chain has no IBC. Here its node seems to have a channel from the bridge to the chain orbit-1, while the
// bridge contract and its limits are real.

import type { Event } from "mars-sdk";
import { toBase64, toHex } from "mars-sdk/wire";
import type { Page } from "playwright-core";
import { channel, clientOf, message } from "../../sdk/test/protobuf";
import type { Stage } from "../src/chain/packets";
import type { Chain } from "./chain";

const utf8 = (text: string) => new TextEncoder().encode(text);

/** What can pass in a day in each direction, uusdm. */
const LIMIT = "20000000000";

/** Sets an entry of a map in a contract's state. */
export async function writeState(
  chain: Chain,
  contract: string,
  path: string[],
  value: unknown,
): Promise<void> {
  const key = path.flatMap((part, at) => {
    const bytes = utf8(part);
    return at === path.length - 1 ? [...bytes] : [bytes.length >> 8, bytes.length & 255, ...bytes];
  });
  const encoded = toBase64(utf8(JSON.stringify(value)));
  await chain.dev("setContractState", { contract, key: toHex(key), value: encoded });
}

/** Deploys the bridge, and lists USDM as if a relayer had opened the channel. */
export async function openBridge(chain: Chain): Promise<string> {
  const network = await chain.network();
  const { contracts } = network.mars;
  const [usdm = "", xms = ""] = [contracts.usdm?.address, contracts.xms?.address];
  /** Sends a transaction, and returns this attribute of its events. */
  const tx = async (attribute: string, ...args: string[]) => {
    const output = await chain.marsd("tx", "wasm", ...args, "--from", "minter", "--yes", "--output", "json");
    const { events } = JSON.parse(output) as { events: Event[] };
    const all = events.flatMap((event) => event.attributes);
    return all.find(({ key }) => key === attribute)?.value ?? "";
  };
  const code = await tx("code_id", "store", "artifacts/mars_bridge.wasm");
  const init = JSON.stringify({ owner: await chain.addressOf("minter"), usdm, xms });
  const named = ["--label", "bridge", "--no-admin"];
  const bridge = await tx("_contract_address", "instantiate", code, init, ...named);
  const there = { counterparty_port: "transfer", counterparty_channel: "channel-7" };
  const connected = { connection: "connection-0", ...there, closed: false };
  await writeState(chain, bridge, ["channels", "channel-0"], connected);
  const lane = { channel: "channel-0", token: usdm, out: LIMIT, home: LIMIT };
  await tx("", "execute", bridge, JSON.stringify({ set_lane: lane }));
  const all = { ...contracts, bridge: { address: bridge, code_id: Number(code), checksum: "" } };
  await chain.writeNetwork({ ...network, mars: { ...network.mars, contracts: all } });
  return bridge;
}

type Call = { id: number; params: { path?: string; query?: string } };

/** Answers some calls of a page to its node, and passes on all others. */
export async function answer(page: Page, rpc: string, made: (call: Call) => unknown): Promise<void> {
  await page.route(`${rpc}/`, async (route) => {
    const body = route.request().postDataJSON() as Call | Call[];
    const replies = new Map([body].flat().map((call) => [call.id, made(call)]));
    if ([...replies.values()].every((reply) => reply === undefined)) return route.continue();
    try {
      const response = await route.fetch();
      const real = [await response.json()].flat() as { id: number }[];
      const all = real.map((reply) => {
        const result = replies.get(reply.id);
        return result === undefined ? reply : { jsonrpc: "2.0", id: reply.id, result };
      });
      await route.fulfill({ response, json: Array.isArray(body) ? all : all[0] });
    } catch {
      // The page keeps polling, so a request can be under way when the test closes it or stops the node.
      await route.abort().catch(() => {});
    }
  });
}

const EVENTS: Partial<Record<Stage, string>> = { arrived: "acknowledge_packet", expired: "timeout_packet" };

/** Makes the node tell the page of the channel, and of transfers of the minter over it: uusdm, and what became of them. */
export async function pretendOrbit(
  page: Page,
  chain: Chain,
  bridge: string,
  transfers: [amount: string, stage: Stage][] = [],
): Promise<void> {
  const { usdm } = (await chain.network()).mars.contracts;
  const sender = await chain.addressOf("minter");
  const found = (type: string, of: [sequence: number, amount: string][]) => {
    const events = of.map(([sequence, amount]) => {
      const data = { amount, denom: `cw20:${usdm?.address}`, receiver: "orbit1qpfeuun0k8fu7", sender };
      const attributes = {
        packet_data_hex: toHex(utf8(JSON.stringify(data))),
        packet_timeout_timestamp: "1900000000000000000",
        packet_sequence: `${sequence}`,
        packet_src_channel: "channel-0",
        msg_index: `${sequence}`,
      };
      return { type, attributes: Object.entries(attributes).map(([key, value]) => ({ key, value })) };
    });
    const txs = [{ hash: "00", height: "5", tx_result: { code: 0, log: "", events } }];
    return { txs: events.length > 0 ? txs : [], total_count: `${events.length}` };
  };
  const all = transfers.map(([amount, stage], at) => ({ stage, packet: [at, amount] as [number, string] }));
  const value = (bytes: Uint8Array) => ({ response: { code: 0, value: toBase64(bytes) } });
  const queries: Record<string, unknown> = {
    "/ibc.core.channel.v1.Query/Channels": value(
      message([1, channel(`wasm.${bridge}/channel-0`, "transfer/channel-7")]),
    ),
    "/ibc.core.channel.v1.Query/ChannelClientState": value(clientOf("orbit-1")),
    "/ibc.core.client.v1.Query/ClientStatus": value(message([1, "Active"])),
  };
  await answer(page, chain.rpc, ({ params: { path = "", query = "" } }) => {
    const type = query.includes("bridge_out") ? "send_packet" : /(\w+)\.packet_/.exec(query)?.[1];
    if (type === undefined) return queries[path];
    const sequence = /packet_sequence='(\d+)'/.exec(query)?.[1];
    const told = all.filter(
      ({ stage, packet: [at] }) => type === "send_packet" || (EVENTS[stage] === type && `${at}` === sequence),
    );
    return found(
      type,
      told.map(({ packet }) => packet),
    );
  });
}
