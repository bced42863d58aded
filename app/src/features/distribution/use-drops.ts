// The parts of a drop that never change. Its art is large, so lists leave it out and it is read once.

import { useQueries } from "@tanstack/preact-query";
import type { Drop } from "mars-sdk/schema/membership";
import { useApp } from "../../state/hooks";

export function useDropDetails(drops: number[]): (Drop | undefined)[] {
  const { live, network } = useApp();
  const queries = drops.map((drop) =>
    live.loaded(["drop", drop], () => live.query(network.query("membership", { drop: { drop } }))),
  );
  return useQueries({ queries }, live.cache).map(({ data }) => data?.value?.details);
}
