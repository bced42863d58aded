// The parts of a drop that never change. Its art is large, so lists leave it out and it is read once.

import { useQueries } from "@tanstack/preact-query";
import { attributesOf, type Event } from "mars-sdk";
import type { Drop } from "mars-sdk/schema/membership";
import type { DropNames } from "../../chain/describe";
import { useApp } from "../../state/hooks";

export function useDropDetails(drops: number[]): (Drop | undefined)[] {
  const { live, network } = useApp();
  const queries = drops.map((drop) =>
    live.loaded(["drop", drop], () => live.query(network.query("membership", { drop: { drop } }))),
  );
  return useQueries({ queries }, live.cache).map(({ data }) => data?.value?.details);
}

/** The names of the drops from which a transaction took tokens, as far as they have loaded. */
export function useDropNames(events: Event[]): DropNames {
  const { network } = useApp();
  const minted = events
    .filter(({ type }) => type === "wasm-mars_minted")
    .map(attributesOf)
    .filter(({ _contract_address = "" }) => network.contractAt(_contract_address) === "membership");
  const drops = [...new Set(minted.map(({ drop }) => Number(drop)))];
  return Object.fromEntries(useDropDetails(drops).map((details, at) => [drops[at], details?.name]));
}
