// A proxy that makes the RPC of a local node behave like a public one. It needs only Node's own modules, so the
// web app's tests can import it too.

import { createHash } from "node:crypto";
import { createServer, type IncomingMessage } from "node:http";
import { connect } from "node:net";
import type { Duplex } from "node:stream";
import { text } from "node:stream/consumers";

import { type Listening, listen } from "./loopback.ts";

/** What goes wrong. Everything is off by default. */
export interface Faults {
  /** Decides which request of every N is throttled, lost or dropped. */
  seed?: number;
  /** Responds to one request in N with 429, without passing it on. */
  throttle?: number;
  /** The `Retry-After` of such a response, in seconds. Default: 1. */
  retryAfter?: number;
  /** Passes one broadcast in N on, and then responds with 504. */
  loseResponse?: number;
  /** Accepts one broadcast in N, but never passes it on. */
  dropBroadcast?: number;
  /** Every second request goes to a node that is this many blocks behind. It catches up when the chain is idle. */
  lag?: number;
  /** Every request goes to that node. */
  alwaysLags?: boolean;
  /** Keeps only this many blocks, with their states and transactions. */
  pruned?: number;
  noIndex?: boolean;
  /** Has an index, but does not find any transaction in it yet. */
  slowIndex?: boolean;
  noBatches?: boolean;
  /** CometBFT's `rpc.max_body_bytes`. */
  maxBodyBytes?: number;
  /** WebSockets are refused, or are opened and never send anything. */
  subscriptions?: "refused" | "silent";
  /** Responds to everything with 503. */
  down?: boolean;
  /** Returns the result of a call in place of the node, or undefined to leave the call alone. */
  intercept?: (call: Call) => unknown;
}

/** A busy public endpoint behind a load balancer. */
export const PUBLIC_NODE: Faults = {
  seed: 1,
  throttle: 10,
  loseResponse: 10,
  lag: 5,
  maxBodyBytes: 1_000_000,
};

export interface Call {
  id?: unknown;
  method: string;
  params?: { height?: string; path?: string; data?: string; tx?: string };
}

export interface UnreliableNode extends Listening {
  /** Can be changed or replaced while the proxy runs. */
  faults: Faults;
  counts: { requests: number; throttled: number; lost: number; dropped: number; lagged: number };
  /** The hashes of all transactions that were broadcast. */
  transactions: Set<string>;
}

/** The parts of results that the proxy reads or changes. Each method has only some. */
interface Result {
  height: string;
  response: { height: string; last_block_height: string };
  block: { header: { height: string; time: string } };
  node_info: { other: { tx_index: string } };
  sync_info: object;
  txs: { height: string }[];
  total_count: string;
}

/** The blocks that a node has. */
interface Range {
  first: number;
  last: number;
}

type Reply = { result?: unknown; error?: unknown };

/** After this time without a new block, the lagging node has caught up. */
const CATCH_UP_MS = 2_000;
const BY_HEIGHT = ["block", "block_results", "header", "commit", "validators"];
const CORS = {
  "access-control-allow-origin": "*",
  "access-control-allow-headers": "*",
  "access-control-expose-headers": "*",
};

const sha256 = (data: string | Buffer): Buffer => createHash("sha256").update(data).digest();
const internal = (data: string): Reply => ({ error: { code: -32603, message: "Internal error", data } });
const invalid = (data: string): object => ({
  jsonrpc: "2.0",
  id: -1,
  error: { code: -32600, message: "Invalid Request", data },
});
const refusedQuery = (code: number, log: string): Reply => ({
  result: { response: { code, codespace: "sdk", log, height: "0" } },
});
const isBroadcast = ({ method }: Call): boolean => method.startsWith("broadcast_tx_");

/** A protobuf field of less than 128 bytes, for the results of `intercept`. */
export function field(tag: number, ...parts: (string | Buffer)[]): Buffer {
  const bytes = Buffer.concat(parts.map((part) => Buffer.from(part)));
  return Buffer.concat([Buffer.from([(tag << 3) | 2, bytes.length]), bytes]);
}

async function ask(node: string, method: string, params: object = {}): Promise<{ result?: Result }> {
  const body = JSON.stringify({ jsonrpc: "2.0", id: 1, method, params });
  const response = await fetch(node, {
    method: "POST",
    headers: { "content-type": "application/json" },
    body,
  });
  return (await response.json()) as { result?: Result };
}

/** The reply of a node that has only the blocks from `first` to `last`. */
async function askWithin(node: string, { method, params }: Call, { first, last }: Range): Promise<Reply> {
  const height = Number(params?.height ?? 0) || last;
  const has = (item: { height: string }): boolean =>
    Number(item.height) >= first && Number(item.height) <= last;
  if (BY_HEIGHT.includes(method)) {
    if (height > last)
      return internal(`height ${height} must be less than or equal to the current blockchain height ${last}`);
    if (height < first) return internal(`height ${height} is not available, lowest height is ${first}`);
    return ask(node, method, { ...params, height: String(height) });
  }
  if (method === "abci_query") {
    if (height > last)
      return refusedQuery(
        26,
        "cannot query with height in the future; please provide a valid height: invalid height",
      );
    if (height < first)
      return refusedQuery(
        18,
        `failed to load state at height ${height}; version does not exist: invalid request`,
      );
    return ask(node, method, { ...params, height: String(height) });
  }
  const reply = await ask(node, method, params);
  const { result } = reply;
  if (!result) return reply;
  if (method === "tx" && !has(result)) return internal("tx not found");
  if (method === "abci_info") result.response.last_block_height = String(last);
  if (method === "tx_search") {
    const txs = result.txs.filter(has);
    Object.assign(result, {
      txs,
      total_count: String(Number(result.total_count) - result.txs.length + txs.length),
    });
  }
  if (method === "status") {
    const time = (await ask(node, "block", { height: String(last) })).result?.block.header.time;
    Object.assign(result.sync_info, {
      earliest_block_height: String(first),
      latest_block_height: String(last),
      latest_block_time: time,
    });
  }
  return reply;
}

function upgrade(
  node: string,
  mode: Faults["subscriptions"],
  request: IncomingMessage,
  socket: Duplex,
): void {
  socket.on("error", () => socket.destroy());
  if (mode === "refused") {
    socket.end("HTTP/1.1 403 Forbidden\r\n\r\n");
  } else if (mode === "silent") {
    const key = `${request.headers["sec-websocket-key"]}258EAFA5-E914-47DA-95CA-C5AB0DC85B11`; // RFC 6455
    const accept = createHash("sha1").update(key).digest("base64");
    socket.write(
      `HTTP/1.1 101 Switching Protocols\r\nupgrade: websocket\r\nconnection: upgrade\r\nsec-websocket-accept: ${accept}\r\n\r\n`,
    );
    socket.resume();
  } else {
    const { host, hostname, port } = new URL(node);
    const headers = Object.entries({ ...request.headers, host }).filter(([name]) => name !== "origin");
    const upstream = connect(Number(port), hostname).on("error", () => socket.destroy());
    upstream.write(
      `GET ${request.url} HTTP/1.1\r\n${headers.map(([name, value]) => `${name}: ${String(value)}\r\n`).join("")}\r\n`,
    );
    socket
      .on("close", () => upstream.destroy())
      .pipe(upstream)
      .pipe(socket);
  }
}

/** Starts a proxy for the RPC at `node`. */
export async function unreliableNode(node: string, faults: Faults = PUBLIC_NODE): Promise<UnreliableNode> {
  const server = createServer();
  const counts = { requests: 0, throttled: 0, lost: 0, dropped: 0, lagged: 0 };
  const proxy: UnreliableNode = {
    ...(await listen(server)),
    faults: { ...faults },
    counts,
    transactions: new Set(),
  };
  const chances = { throttled: 0, lost: 0, dropped: 0 };
  let tip = { height: 0, since: 0 };

  /** True exactly once in every `n` calls, at a position that the seed decides. */
  function strikes(fault: keyof typeof chances, n: number | undefined): boolean {
    if (!n) return false;
    const index = chances[fault]++;
    const hit =
      sha256(`${proxy.faults.seed} ${fault} ${Math.floor(index / n)}`).readUInt32BE() % n === index % n;
    if (hit) counts[fault]++;
    return hit;
  }

  /** The blocks of the node that gets a request, or undefined if it has all. */
  async function range(request: number): Promise<Range | undefined> {
    const { lag = 0, alwaysLags, pruned } = proxy.faults;
    const lags = lag > 0 && (alwaysLags || request % 2 === 0);
    if (!lags && !pruned) return undefined;
    const height = Number((await ask(node, "abci_info")).result?.response.last_block_height ?? 0);
    if (height !== tip.height) tip = { height, since: Date.now() };
    const last = lags && Date.now() - tip.since < CATCH_UP_MS ? Math.max(1, height - lag) : height;
    if (last < height) counts.lagged++;
    return { first: pruned ? Math.max(1, last - pruned + 1) : 1, last };
  }

  async function reply(call: Call, blocks: Range | undefined): Promise<Reply> {
    const { intercept, dropBroadcast, noIndex, slowIndex } = proxy.faults;
    const result: unknown = await intercept?.(call);
    if (result !== undefined) return { result };
    if (isBroadcast(call)) {
      const hash = sha256(Buffer.from(call.params?.tx ?? "", "base64"))
        .toString("hex")
        .toUpperCase();
      proxy.transactions.add(hash);
      if (strikes("dropped", dropBroadcast))
        return { result: { code: 0, data: "", log: "", codespace: "", hash } };
    }
    if (noIndex && ["tx", "tx_search"].includes(call.method))
      return internal("transaction indexing is disabled");
    if (slowIndex && call.method === "tx") return internal("tx not found");
    const passed = await (blocks ? askWithin(node, call, blocks) : ask(node, call.method, call.params));
    if (noIndex && call.method === "status") (passed.result as Result).node_info.other.tx_index = "off";
    return passed;
  }

  async function respond(request: IncomingMessage): Promise<[status: number, body: unknown]> {
    const body = await text(request);
    const { down, throttle, maxBodyBytes = Infinity, noBatches, loseResponse } = proxy.faults;
    if (request.method === "OPTIONS") return [204, ""];
    const number = ++counts.requests;
    if (down) return [503, "Service Unavailable"];
    if (strikes("throttled", throttle)) return [429, "Too Many Requests"];
    if (request.method === "GET") {
      const response = await fetch(`${new URL(node).origin}/${request.url?.slice(1)}`);
      return [response.status, await response.text()];
    }
    if (body.length > maxBodyBytes)
      return [400, invalid("error reading request body: http: request body too large")];
    const parsed = JSON.parse(body) as Call | Call[];
    if (Array.isArray(parsed) && noBatches) return [400, invalid("batch requests are not supported")];
    const [calls, blocks] = [[parsed].flat(), await range(number)];
    const replies = await Promise.all(
      calls.map(async (call) => ({ ...(await reply(call, blocks)), jsonrpc: "2.0", id: call.id })),
    );
    if (calls.some(isBroadcast) && strikes("lost", loseResponse))
      return [504, "<html>504 Gateway Time-out</html>"];
    return [200, Array.isArray(parsed) ? replies : replies[0]];
  }

  server.on("upgrade", (request, socket) =>
    upgrade(node, proxy.faults.down ? "refused" : proxy.faults.subscriptions, request, socket),
  );
  server.on("request", (request, response) => {
    const send = ([status, body]: [number, unknown]): void => {
      response.writeHead(status, {
        ...CORS,
        ...(status === 429 && { "retry-after": String(proxy.faults.retryAfter ?? 1) }),
      });
      response.end(typeof body === "string" ? body : JSON.stringify(body));
    };
    respond(request).then(send, () => send([502, "Bad Gateway"]));
  });
  return proxy;
}
