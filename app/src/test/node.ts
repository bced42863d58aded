import { Rpc } from "mars-sdk";
import { decodeFields, encodeFields, fromHex, toBase64, toText } from "mars-sdk/wire";
import { Live } from "../chain/live";
import { network } from "./network";

type Methods = Record<string, (params: Record<string, string>) => unknown>;

/** A node's status, with a block every 100 seconds from 1970 on, unless `time` says otherwise. */
export const statusAt = (
  height: number,
  { earliest = 1, time = height * 100, chainId = network.file.chain_id } = {},
) => ({
  node_info: { network: chainId },
  sync_info: {
    earliest_block_height: earliest,
    earliest_block_time: new Date(earliest * 100_000).toISOString(),
    latest_block_height: height,
    latest_block_time: new Date(time * 1000).toISOString(),
  },
});

/** A contract's response to a query. */
export const responseAt = (height: number, value: unknown) => ({
  response: { height, value: toBase64(fromHex(encodeFields(JSON.stringify(value)))) },
});

/** Connects to a node that has these methods. */
export function connectTo(methods: Methods): Live {
  const all: Methods = {
    header: ({ height }) => ({ header: { time: new Date(Number(height) * 100_000).toISOString() } }),
    ...methods,
  };
  const call = async (method: string, params = {}) => all[method]?.(params);
  return new Live(network, Object.assign(new Rpc(["first", "second"]), { call, batched: call }));
}

/** Connects to a node whose contracts answer like this, by the name of the query. */
export const connectToContracts = (answers: Record<string, (fields: never) => unknown>): Live =>
  connectTo({
    abci_query({ data = "" }) {
      const message: object = JSON.parse(toText(decodeFields(fromHex(data)).get(2)?.[0]));
      const [name = "", fields] = Object.entries(message)[0] ?? [];
      return responseAt(1, answers[name]?.(fields as never));
    },
  });
