// All that the clients know about earlier versions of the contracts.
//
// From `OLDEST_SUPPORTED` on, everything works. Older contracts get only what a vote on their upgrade needs. An exit
// needs nothing, because it takes its minimums from the treasury's own simulation.

import { parseJson } from "./json.js";
import type { Network } from "./network.js";
import type { Querier } from "./node.js";
import { contractQuery, type Query } from "./query.js";
import type { Answers } from "./schema/governance.js";
import type { ConfigResponse as SaleConfig } from "./schema/sale.js";
import { decodeFields, encodeFields, toText } from "./wire.js";

/** The oldest release whose contracts this package supports. */
export const OLDEST_SUPPORTED = "0.23.0";

/** The cw2 names of the contracts that an upgrade migrates: all of Mars but LP tokens and outboxes. */
const MIGRATED = /^mars:(?!lp-cw20$|outbox$)/;

/** `name` is that in the network file. */
export type OlderContract = { name: string; version: string };

/** What a contract stores under the cw2 standard. The DAO can list one that stores nothing. */
const contractInfo = (contract: string): Query<{ contract?: string; version?: string }> => ({
  key: `version ${contract}`,
  path: "/cosmwasm.wasm.v1.Query/RawContractState",
  data: encodeFields(contract, "contract_info"),
  read: (bytes) => parseJson(toText(decodeFields(bytes).get(1)?.[0]) || "{}"),
  shownAs: { contract, message: { raw: "contract_info" } },
});

const isBefore = (version: string, release: string): boolean =>
  version.localeCompare(release, "en", { numeric: true }) < 0;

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

/**
 * Whether a sale can be finished while the treasury has paused its coin. One that was created before 0.23.0 does not
 * know the treasury, even after a migration.
 */
export const saleIgnoresPauses = ({ treasury }: Pick<SaleConfig, "treasury">): boolean => treasury == null;
