import type { RemoteRoute } from "mars-sdk/hyperlane";
import { useLoad } from "../../state/hooks";
import { EVERY, type Evm } from "./use-evm";

/** All the USDM on a route's chain. Only a wallet that is on that chain can tell. */
export function useSupply(route: RemoteRoute, { chain }: Evm): bigint | undefined {
  // A supply from before the last payment would exceed the escrow.
  const key = ["supply on", route.domain, `${route.escrow}`];
  return useLoad(key, chain && (() => chain.token.supply()), { every: EVERY }).value;
}
