// Lists that contracts return in pages, read to their end.

import type { ContractName, Network } from "./network.js";
import { contractQuery, followedBy, type Query } from "./query.js";
import type { CampaignsResponse } from "./schema/airdrop.js";
import type { OwedResponse } from "./schema/bridge.js";
import type { DatesResponse, LoansResponse } from "./schema/fixed-income.js";
import type { ProposalsResponse } from "./schema/governance.js";
import type { TokensResponse } from "./schema/membership.js";
import type { SourcesResponse } from "./schema/oracle.js";
import type { PoolsResponse } from "./schema/swap.js";
import type { ClaimsResponse } from "./schema/treasury.js";

/** All pages of the list in `field`. `page` requests `limit` entries after the last one, or for the first ones. */
function paged<F extends string, T extends Record<F, unknown[]>>(
  field: F,
  longest: number,
  page: (limit: number, last?: T[F][number]) => Query<T>,
): Query<T> {
  const after = (before: T[F][number][], limit: number): Query<T> => {
    const query = page(limit, before.at(-1));
    return {
      ...query,
      read(bytes) {
        const answer = query.read(bytes);
        return { ...answer, [field]: [...before, ...answer[field]] };
      },
      more: (value) => (value[field].length < before.length + limit ? undefined : after(value[field], limit)),
      shorter: () => (limit > 1 ? after(before, Math.ceil(limit / 4)) : undefined),
    };
  };
  return after([], longest);
}

const from = <K>(key: K | undefined) => (key === undefined ? {} : { start_after: key });

export const allPools = (network: Network): Query<PoolsResponse> =>
  paged<"pools", PoolsResponse>("pools", 30, (limit, last) =>
    network.query("swap", { pools: { limit, ...from(last?.pool) } }),
  );

/** Pools that one query of a lookup reads. */
export const SPAN = 10;

/** The entries of these pools in a list of the swap contract. Neighbors share a query. */
export function ofPools<F extends "pools" | "pauses", E>(
  network: Network,
  field: F,
  ids: number[],
  poolOf: (entry: E) => number,
  before: E[] = [],
): Query<Record<F, E[]>> {
  const start_after = ids.length > 0 ? Math.min(...ids) - 1 : 0;
  const last = Math.max(0, ...ids.filter((id) => id <= start_after + SPAN));
  const page = contractQuery<Record<F, E[]>>(network.address("swap"), {
    [field]: { start_after, limit: last - start_after },
  });
  return followedBy({ ...page, key: `${page.key} among ${ids}` }, (answer) => {
    const found = [...before, ...answer[field].filter((entry) => ids.includes(poolOf(entry)))];
    const rest = ids.filter((id) => id > last);
    return [
      { ...answer, [field]: found },
      rest.length > 0 ? ofPools(network, field, rest, poolOf, found) : undefined,
    ];
  });
}

type Pauses<S> = {
  pauses: { switch: S; paused: boolean; state: { pause?: { until?: number | null } | null } }[];
};

/** The pause switches of a contract. Those of the oracle are in `allSources`. `pools` limits those of the swap. */
export function allPauses<S extends string | object>(
  network: Network,
  contract: ContractName,
  pools?: { pool: number }[],
): Query<Pauses<S>> {
  const page = (pauses: object) => contractQuery<Pauses<S>>(network.address(contract), { pauses });
  if (contract === "airdrop") {
    return paged<"pauses", Pauses<S>>("pauses", 100, (limit, last) => page({ limit, ...from(last?.switch) }));
  }
  if (contract !== "swap") return page({});
  if (pools) {
    const ids = pools.map(({ pool }) => pool);
    return ofPools(
      network,
      "pauses",
      ids,
      (entry: Pauses<S>["pauses"][number]) => Object.values(entry.switch)[0],
    );
  }
  // The contract's limit counts pools, and each has two switches.
  return paged<"pauses", Pauses<S>>("pauses", 60, (limit, last) =>
    page({ limit: Math.ceil(limit / 2), ...from(last && Object.values(last.switch)[0]) }),
  );
}

/** The oracle has at most 40 assets, which fit on one page. */
export const allSources = (network: Network): Query<SourcesResponse> =>
  network.query("oracle", { sources: { limit: 40 } });

export const allCampaigns = (network: Network): Query<CampaignsResponse> =>
  paged<"campaigns", CampaignsResponse>("campaigns", 100, (limit, last) =>
    network.query("airdrop", { campaigns: { limit, ...from(last?.label) } }),
  );

/** The newest first. */
export const allProposals = (network: Network): Query<ProposalsResponse> =>
  paged<"proposals", ProposalsResponse>("proposals", 100, (limit, last) =>
    network.query("governance", { proposals: { limit, ...(last && { start_before: last.proposal }) } }),
  );

/** Every maturity, however old, because notes never expire. */
export const allDates = (network: Network): Query<DatesResponse> =>
  paged<"dates", DatesResponse>("dates", 30, (limit, last) =>
    network.query("fixed-income", { dates: { limit, ...from(last?.date) } }),
  );

/** The loans of a maturity. */
export const allLoans = (network: Network, date: number): Query<LoansResponse> =>
  paged<"loans", LoansResponse>("loans", 30, (limit, last) =>
    network.query("fixed-income", {
      loans: { date, limit, ...from(last && { asset: last.asset, borrower: last.borrower }) },
    }),
  );

/** The membership tokens of an account. */
export const tokensOf = (network: Network, owner: string): Query<TokensResponse> =>
  paged<"tokens", TokensResponse>("tokens", 100, (limit, last) =>
    network.query("membership", { tokens: { owner, limit, ...from(last) } }),
  );

/** The claims of an account in the redemption queue. */
export const claimsOf = (network: Network, owner: string): Query<ClaimsResponse> =>
  paged<"claims", ClaimsResponse>("claims", 30, (limit, last) =>
    network.query("treasury", { claims: { owner, limit, ...from(last?.id) } }),
  );

/** The refunds in a token that the bridge could not pay. */
export const allOwed = (network: Network, token: string): Query<OwedResponse> =>
  paged<"owed", OwedResponse>("owed", 100, (limit, last) =>
    network.query("bridge", { owed: { token, limit, ...from(last?.owner) } }),
  );
