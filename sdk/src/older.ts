// All that the clients know about contracts that are too old for them: how to recognize those, and what a vote on
// their upgrade needs. An exit needs nothing, because it takes its minimums from the treasury's own simulation.

import type { Network } from "./network.js";
import type { Querier } from "./node.js";
import { contractQuery, type Query } from "./query.js";
import type { Answers } from "./schema/governance.js";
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

/**
 * The contracts of a deployment that are older than `OLDEST_SUPPORTED`. An upgrade takes several proposals, so each
 * contract counts by itself. Throws if the node does not answer. No other function checks this, so call it at the start.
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
      const isOlder = version.localeCompare(OLDEST_SUPPORTED, "en", { numeric: true }) < 0;
      return MIGRATED.test(contract) && isOlder ? [{ name, version }] : [];
    }),
  );
  return found.flat();
}

/** An account's vote on a proposal. Every DAO answers `vote`, but an older one may not know its twin `vote_of`. */
export const voteOf = (network: Network, proposal: number, voter: string): Query<Answers["vote_of"]> =>
  contractQuery(network.address("governance"), { vote: { proposal, voter } });
