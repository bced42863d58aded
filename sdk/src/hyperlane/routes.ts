import type { Network } from "../network.js";
import type { Querier } from "../node.js";
import type { RouteTerms, TokenBucket } from "../schema/hyperlane.js";
import { showRemoteAddress } from "./address.js";
import { HyperlaneError } from "./error.js";

/** One direction of a route. What is `left` of its limit refills by `daily` a day. */
export type RouteLimit = { daily: bigint; left: bigint; paused: boolean };

/** A route to a chain outside Cosmos, as of one block. Amounts are in uusdm. */
export type RemoteRoute = {
  name: string;
  /** Hyperlane's number for the other chain. */
  domain: number;
  /** Hyperlane's number for this network. */
  homeDomain: number;
  /** The address of USDM on the other chain. */
  token: string;
  /** The coin that the contract locks. */
  denom: string;
  /** Paid on top of each outbound transfer. */
  fee: bigint;
  /** The most that `escrow` may be. */
  cap: bigint;
  escrow: bigint;
  out: RouteLimit;
  home: RouteLimit;
  terms: RouteTerms;
};

const limitOf = ({ capacity, level }: TokenBucket, paused: boolean): RouteLimit => ({
  daily: BigInt(capacity),
  left: BigInt(level),
  paused,
});

/** All routes, with their fees, limits and pauses. A network without the contract has none. */
export async function remoteRoutes(querier: Querier, network: Network): Promise<RemoteRoute[]> {
  if (!network.has("hyperlane")) return [];
  const [{ denom, domain: homeDomain }, { routes }] = await Promise.all([
    querier.query(network.query("hyperlane", { config: {} })),
    querier.query(network.query("hyperlane", { routes: {} })),
  ]);
  const { coin } = network.asset("USDM");
  if (denom !== coin) {
    throw new HyperlaneError(
      "wrong_denom",
      `The Hyperlane contract locks ${denom}, but the network file names ${coin ?? "no coin"} for USDM.`,
    );
  }
  return routes.map(({ terms, ...route }) => ({
    name: terms.name,
    domain: terms.domain,
    homeDomain,
    token: showRemoteAddress(terms.router),
    denom,
    fee: BigInt(terms.fee),
    cap: BigInt(terms.cap),
    escrow: BigInt(route.escrow),
    out: limitOf(route.out, route.out_paused),
    home: limitOf(route.home, route.home_paused),
    terms,
  }));
}

/** The route to a chain, by its name in any case or by its domain. */
export async function remoteRoute(
  querier: Querier,
  network: Network,
  chain: string | number,
): Promise<RemoteRoute> {
  const routes = await remoteRoutes(querier, network);
  const wanted = String(chain).trim().toLowerCase();
  const found = routes.find(({ name, domain }) => wanted === name || wanted === String(domain));
  if (found) return found;
  const known = routes.map(({ name }) => name).join(", ") || "none";
  throw new HyperlaneError("unknown_chain", `No route leads to "${chain}". This network's routes: ${known}.`);
}
