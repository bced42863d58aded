// Queries of the chain's own staking and governance modules. Field numbers are those of the Cosmos SDK's protobuf.

import type { Query } from "mars-sdk";
import { decodeFields, decodeNumber, encodeFields, fromHex, toText } from "mars-sdk/wire";

const repeated = (message: Uint8Array, number: number): Uint8Array[] =>
  decodeFields(message).get(number) ?? [];
const field = (message: Uint8Array, number: number): Uint8Array =>
  repeated(message, number)[0] ?? new Uint8Array();
const seconds = (timestamp: Uint8Array): number => decodeNumber(timestamp, 1);

/** All pages of a list. `request` has the fields that come before the pagination. */
function list<T>(
  path: string,
  request: (string | number)[],
  read: (entry: Uint8Array) => T | T[],
): Query<T[]> {
  const page = (before: T[], key: Uint8Array): Query<T[]> => ({
    key: `${path} ${request}`,
    path,
    data: encodeFields(...request, fromHex(encodeFields(key))),
    read: (bytes) => [...before, ...repeated(bytes, 1).flatMap(read)],
    more(value, bytes) {
      const next = field(field(bytes, 2), 1);
      return next.length > 0 ? page(value, next) : undefined;
    },
    shownAs: { message: { [path]: request } },
  });
  return page([], new Uint8Array());
}

/** What an account has delegated to each validator, in base units of the staking coin. */
export const delegations = (address: string): Query<bigint[]> =>
  list("/cosmos.staking.v1beta1.Query/DelegatorDelegations", [address], (entry) =>
    BigInt(toText(field(field(entry, 2), 2))),
  );

/** The amounts are what is left after any slashing. */
export const unbondings = (address: string): Query<{ amount: bigint; release: number }[]> =>
  list("/cosmos.staking.v1beta1.Query/DelegatorUnbondingDelegations", [address], (validator) =>
    repeated(validator, 3).map((entry) => ({
      amount: BigInt(toText(field(entry, 4))),
      release: seconds(field(entry, 2)),
    })),
  );

/** `contracts` are the names of the protocol's contracts that its messages mention. */
export type ChainProposal = { id: number; title: string; ends: number; contracts: string[] };

const VOTING_PERIOD = 2;

/** The proposals that are being voted on and would execute something. */
export const chainProposals = (contracts: Record<string, { address: string }>): Query<ChainProposal[]> =>
  list<ChainProposal>("/cosmos.gov.v1.Query/Proposals", [VOTING_PERIOD, "", ""], (proposal) => {
    // An address is also valid in capitals, and can be nested in another message.
    const messages = repeated(proposal, 2).map((message) => toText(message).toLowerCase());
    if (messages.length === 0) return [];
    return {
      id: decodeNumber(proposal, 1),
      title: toText(field(proposal, 11)),
      ends: seconds(field(proposal, 9)),
      contracts: Object.entries(contracts).flatMap(([name, { address }]) =>
        messages.some((message) => message.includes(address)) ? name : [],
      ),
    };
  });
