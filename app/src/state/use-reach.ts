import type { Reach } from "../chain/reach";
import { type Foreign, tradesRemotely } from "../money/located";
import { type Answered, useApp, useLoad } from "./hooks";

/** The chains that the protocol's chain is connected to. */
export function useReach(wanted = true): Answered<Reach> {
  const app = useApp();
  const { live, network } = app.home ?? app;
  const read = async () => (await import("../chain/reach")).readReach(live, network);
  return useLoad(["reach", network.assets.map(({ key }) => key)], wanted ? read : undefined);
}

/** The assets on other chains that forms offer; undefined until they are known. There are none if the node fails. */
export function useForeignAssets(kind: "foreign" | "spendable" = "foreign"): Foreign[] | undefined {
  const app = useApp();
  const { network } = app.home ?? app;
  const offered = tradesRemotely(network);
  const { value, error } = useReach(offered);
  return offered ? (value?.[kind] ?? (error === undefined ? undefined : [])) : [];
}
