// All that the clients know about earlier versions of the contracts, as questions about one contract.
//
// From `OLDEST_SUPPORTED` on, everything works, and the clients make up for the safeguards that a contract lacks until it
// is migrated. Older contracts get only what a vote on their upgrade needs. An exit needs nothing, because it takes its
// minimums from the treasury's own simulation.

import type { ContractName, Network } from "./network.js";
import type { Querier } from "./node.js";
import { contractQuery, type Query } from "./query.js";
import type { Answers } from "./schema/governance.js";
import type { ConfigResponse as SaleConfig } from "./schema/sale.js";
import { decodeFields, encodeFields, toText } from "./wire.js";

/** The oldest release whose contracts this package supports. */
export const OLDEST_SUPPORTED = "0.22.0";

/** The cw2 names of the contracts that an upgrade migrates: all of Mars but LP tokens and outboxes. */
const MIGRATED = /^mars:(?!lp-cw20$|outbox$)/;

/** `name` is that in the network file. */
export type OlderContract = { name: string; version: string };

/** What a contract stores under the cw2 standard. The DAO can list one that stores nothing. */
const contractInfo = (contract: string): Query<{ contract?: string; version?: string }> => ({
  key: `version ${contract}`,
  path: "/cosmwasm.wasm.v1.Query/RawContractState",
  data: encodeFields(contract, "contract_info"),
  read: (bytes) => JSON.parse(toText(decodeFields(bytes).get(1)?.[0]) || "{}"),
  shownAs: { contract, message: { raw: "contract_info" } },
});

const isBefore = (version: string, release: string): boolean =>
  version.localeCompare(release, "en", { numeric: true }) < 0;

/** A contract without a version predates nothing. */
async function predates(
  chain: Querier,
  network: Network,
  name: ContractName,
  release: string,
): Promise<boolean> {
  const { version } = await chain.query(contractInfo(network.address(name)));
  return version !== undefined && isBefore(version, release);
}

/**
 * The contracts of a deployment that are older than `OLDEST_SUPPORTED`. An upgrade takes several proposals, so each
 * contract counts by itself. Throws if the node does not answer. Other functions do not check this, so call it at the start.
 *
 * @example
 * ```ts
 * import { olderContracts } from "mars-sdk";
 *
 * const [older] = await olderContracts(mars, mars.network);
 * if (older) throw new Error(`The DAO has yet to upgrade ${older.name} from ${older.version}.`);
 * ```
 */
export async function olderContracts(chain: Querier, network: Network): Promise<OlderContract[]> {
  const found = await Promise.all(
    Object.entries(network.file.mars.contracts).map(async ([name, { address }]) => {
      const { contract = "", version = "" } = await chain.query(contractInfo(address));
      return MIGRATED.test(contract) && isBefore(version, OLDEST_SUPPORTED) ? [{ name, version }] : [];
    }),
  );
  return found.flat();
}

/** An account's vote on a proposal. Every DAO answers `vote`, but an older one may not know its twin `vote_of`. */
export const voteOf = (network: Network, proposal: number, voter: string): Query<Answers["vote_of"]> =>
  contractQuery(network.address("governance"), { vote: { proposal, voter } });

/** Whether a light proposal can pass against the stakers while the DAO's quorums differ. */
export const needsEqualQuorums = (chain: Querier, network: Network): Promise<boolean> =>
  predates(chain, network, "governance", "0.23.0");

/** How many messages a proposal can have. */
export const maxMessages = async (chain: Querier, network: Network): Promise<number> =>
  (await predates(chain, network, "governance", "0.23.0")) ? 10 : 32;

/** Whether a pool takes deposits while its swaps are paused. A one-sided deposit and a withdrawal amount to a swap. */
export const pausedPoolsTakeDeposits = (chain: Querier, network: Network): Promise<boolean> =>
  predates(chain, network, "swap", "0.23.0");

/**
 * Whether collateral that the treasury has paused can be foreclosed after an auction. If the coin has failed, that
 * costs the lenders the loss reserve.
 */
export const foreclosesPausedCollateral = (chain: Querier, network: Network): Promise<boolean> =>
  predates(chain, network, "fixed-income", "0.23.0");

/** Whether the bonus for liquidating a sound, late loan keeps growing during a trading pause. */
export const lateBonusIgnoresPauses = (chain: Querier, network: Network): Promise<boolean> =>
  predates(chain, network, "fixed-income", "0.23.0");

/**
 * Whether a sale can be finished while the treasury has paused its coin. One that was created before 0.23.0 does not
 * know the treasury, even after a migration.
 */
export const saleIgnoresPauses = ({ treasury }: Pick<SaleConfig, "treasury">): boolean => treasury == null;

const isObject = (value: unknown): value is Record<string, unknown> =>
  typeof value === "object" && value !== null && !Array.isArray(value);

/**
 * A price source with `memory` in its feeders' rules. An oracle before 0.23.0 requires it, and later ones default to the
 * same value, so the source suits whichever runs when a proposal is executed. Anything malformed stays as it is.
 */
export function withFeederMemory(source: unknown): unknown {
  if (!isObject(source)) return source;
  const { feeders, guarded } = source;
  if (isObject(feeders) && isObject(feeders.rules)) {
    return { ...source, feeders: { ...feeders, rules: { memory: 600, ...feeders.rules } } };
  }
  if (isObject(guarded) && Array.isArray(guarded.sources)) {
    return { ...source, guarded: { ...guarded, sources: guarded.sources.map(withFeederMemory) } };
  }
  return source;
}

/** Throws if the gateway lacks some of the orders that this package quotes. It would refund their transfers. */
export async function assertGatewayRunsOrders(chain: Querier, network: Network): Promise<void> {
  if (await predates(chain, network, "gateway", "0.19.0")) {
    throw new RangeError(
      `The gateway on ${network.file.chain_id} is too old for these orders. The DAO must upgrade it to ${OLDEST_SUPPORTED} or later.`,
    );
  }
}
