// A mock chain for the tests of sending. Each of its blocks has one transaction, of one account.

import { DirectSecp256k1Wallet, decodeTxRaw } from "@cosmjs/proto-signing";
import { vi } from "vitest";

import { Mars, parseUnits } from "../src/index.js";
import { Sender } from "../src/signing/index.js";
import { fromBase64 } from "../src/wire.js";
import { file } from "./network.js";
import { abci, node, type Request, serve } from "./node.js";
import { message } from "./protobuf.js";

export const wallet = await DirectSecp256k1Wallet.fromKey(new Uint8Array(32).fill(1), "mars");
export const feeEvent = { type: "tx", attributes: [] };

/** Fixes the next random numbers. All later ones are 0. */
export function draws(...numbers: number[]): void {
  vi.spyOn(crypto, "getRandomValues").mockImplementation((array) =>
    Object.assign(array as Uint32Array<ArrayBuffer>, [numbers.shift() ?? 0]),
  );
}

/** A chain without an index. `broadcast` gives the response, and puts the account's transactions into blocks. */
export async function chain(
  broadcast: (tx: string, blocks: string[], count: number) => unknown,
  override: (request: Request) => unknown = () => undefined,
) {
  const mars = new Mars(file);
  const sender = await Sender.of(mars, wallet);
  const blocks = ["first"];
  const sent: string[] = [];
  const queries = (): Record<string, Uint8Array> => ({
    Account: message([
      1,
      message([1, "/cosmos.auth.v1beta1.BaseAccount"], [2, message([1, sender.address], [4, blocks.length])]),
    ]),
    AllBalances: message([1, message([1, "umars"], [2, "1000000"])]),
    Simulate: message([1, message([2, 50_000])]),
  });
  const methods: Record<string, (params: Request["params"]) => unknown> = {
    status: () => ({
      node_info: { network: file.chain_id },
      sync_info: { latest_block_time: new Date().toISOString() },
    }),
    abci_query: ({ path = "" }) => abci(queries()[path.split("/")[2] ?? ""] ?? "unknown", blocks.length),
    broadcast_tx_sync: ({ tx = "" }) => broadcast(tx, blocks, sent.push(tx)),
    tx: () => new Error("transaction indexing is disabled"),
    block: ({ height }) =>
      Number(height) > blocks.length
        ? new Error("too high")
        : { block: { data: { txs: [blocks[Number(height) - 1]] } } },
    block_results: () => ({ txs_results: [{ code: 0, events: [] }] }),
  };
  serve(node((request) => override(request) ?? methods[request.method]?.(request.params)));
  return { mars, sender, blocks, sent };
}

export const includes = (response: unknown) => (tx: string, blocks: string[]) => blocks.push(tx) && response;

export const feeOf = (tx: string) => Number(decodeTxRaw(fromBase64(tx)).authInfo.fee?.amount[0]?.amount);
export const quote = (price: string) =>
  abci(message([1, message([1, "umars"], [2, `${parseUnits(price, 18)}`])]));

/** The gas price rises tenfold after the first broadcast. After the second, a block includes the one at `winner`. */
export async function congested(winner: number, override: (request: Request) => unknown = () => undefined) {
  const sent: string[] = [];
  return chain(
    (tx, blocks) => (sent.push(tx) !== 2 || blocks.push(sent[winner] ?? "")) && { code: 0 },
    (request) =>
      request.params.path?.startsWith("/feemarket")
        ? quote(sent.length === 0 ? "0.04" : "0.4")
        : override(request),
  );
}

export const atSequence = (sequence: number, height: number, address = "") =>
  abci(
    message([1, message([1, "/cosmos.auth.v1beta1.BaseAccount"], [2, message([1, address], [4, sequence])])]),
    height,
  );
