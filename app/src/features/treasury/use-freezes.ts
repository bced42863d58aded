import { useQueries } from "@tanstack/preact-query";
import type { Freeze } from "../../chain/escrow/freeze";
import { type Answered, useApp } from "../../state/hooks";

/** Probes the escrows of these vouchers of the protocol's chain at once, and then `every` so many milliseconds. */
export function useFreezes(denoms: string[], every = 60_000): Answered<Freeze>[] {
  const app = useApp();
  const { live, network } = app.home ?? app;
  const probe = async (denom: string) =>
    (await import("../../chain/escrow/freeze")).checkFreeze(live.rpc, network, denom);
  const queries = denoms.map((denom) => live.loaded(["freeze", denom], () => probe(denom), every));
  return useQueries({ queries }, live.cache).map(({ data }) => data ?? {});
}
