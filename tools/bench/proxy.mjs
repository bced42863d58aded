// Makes a node's RPC seem far away, and counts what clients ask of it. It listens on loopback only.
//
//   usage: node tools/bench/proxy.mjs NODE_URL DELAY_MS PORT
//
// As a program, it answers `POST /proxy/counts` with the `Counts` since the last such request.
import { once } from "node:events";
import { Agent, createServer, request as forward } from "node:http";
import { buffer } from "node:stream/consumers";
import { setTimeout as sleep } from "node:timers/promises";
import { fileURLToPath } from "node:url";

/**
 * @typedef {object} Exchange One HTTP request.
 * @property {string[]} calls Its JSON-RPC methods. An ABCI query is named by its path.
 * @property {number} roundTrip One more than the highest among the answers that had arrived when it was made.
 * @property {number} at When it was made, by `performance.now()`.
 * @property {number} [status] Its answer's HTTP status, once it has one.
 *
 * @typedef {object} Counts
 * @property {number} roundTrips
 * @property {number} requests HTTP requests, so a batch is one.
 * @property {number} calls JSON-RPC calls.
 * @property {number} simulations
 * @property {number} broadcasts
 * @property {number} refused Requests that were answered with 400 or 429.
 */

/** @param {string} call */
export const isBroadcast = (call) => call.startsWith("broadcast_tx");

/** @param {Exchange[]} exchanges @returns {Counts} */
export function count(exchanges) {
  const calls = exchanges.flatMap((exchange) => exchange.calls);
  return {
    roundTrips: exchanges.reduce((most, { roundTrip }) => Math.max(most, roundTrip), 0),
    requests: exchanges.length,
    calls: calls.length,
    simulations: calls.filter((call) => call.endsWith("/Simulate")).length,
    broadcasts: calls.filter(isBroadcast).length,
    refused: exchanges.filter(({ status }) => status === 400 || status === 429).length,
  };
}

/** @param {string} path @param {Buffer} body @returns {string[]} */
function callsIn(path, body) {
  try {
    return [JSON.parse(body.toString())].flat().map((call) => `${call.params?.path ?? call.method}`);
  } catch {
    return [path.slice(1).replace(/\?.*/, "")];
  }
}

/**
 * Starts a proxy that holds each request and each answer for half of `delay` milliseconds.
 * @param {string} node @param {number} delay @param {number} [port] By default, any free one.
 */
export async function startProxy(node, delay, port = 0) {
  const agent = new Agent({ keepAlive: true });
  /** @returns {{ exchanges: Exchange[], answered: number }} */
  const emptyLog = () => ({ exchanges: [], answered: 0 });
  let current = emptyLog();

  /** Returns the requests since the last call, and counts round trips from zero again. */
  function take() {
    const { exchanges } = current;
    current = emptyLog();
    return exchanges;
  }

  /** @param {import("node:http").IncomingMessage} request @param {import("node:http").ServerResponse} response */
  async function relay(request, response) {
    const { method, url: path = "/", headers } = request;
    // A late answer belongs to the log of its request.
    const log = current;
    const made = { roundTrip: log.answered + 1, at: performance.now() };
    const body = await buffer(request);
    /** @type {Exchange} */
    const exchange = { ...made, calls: callsIn(path, body) };
    log.exchanges.push(exchange);

    await sleep(delay / 2);
    /** @type {import("node:http").IncomingMessage} */
    const reply = await new Promise((resolve, reject) => {
      forward(node, { method, path, headers, agent }, resolve).on("error", reject).end(body);
    });
    const answer = await buffer(reply);
    exchange.status = reply.statusCode ?? 502;
    await sleep(delay / 2);

    log.answered = Math.max(log.answered, exchange.roundTrip);
    response.writeHead(exchange.status, reply.headers).end(answer);
  }

  const server = createServer({ keepAliveTimeout: 75_000 }, (request, response) => {
    if (request.url === "/proxy/counts") response.end(JSON.stringify(count(take())));
    else relay(request, response).catch(() => response.destroy());
  });
  await once(server.listen(port, "127.0.0.1"), "listening");
  const address = /** @type {import("node:net").AddressInfo} */ (server.address());

  function close() {
    server.close().closeAllConnections();
    agent.destroy();
  }
  return { url: `http://127.0.0.1:${address.port}`, take, close };
}

if (process.argv[1] === fileURLToPath(import.meta.url)) {
  const [node = "", delay = "", port = ""] = process.argv.slice(2);
  if (!node.startsWith("http://") || !/^\d+$/.test(delay) || !/^\d+$/.test(port)) {
    console.error("usage: node tools/bench/proxy.mjs NODE_URL DELAY_MS PORT");
    process.exit(2);
  }
  console.log((await startProxy(node, Number(delay), Number(port))).url);
}
