import { useQueries } from "@tanstack/preact-query";
import type { Network, Querier } from "mars-sdk";
import type { Answered } from "../../state/hooks";
import { useApp, useSteady } from "../../state/hooks";

/**
 * A quote from the protocol's chain, as of its newest block. After a failure there is none. `inputs` must name
 * everything that `quote` depends on.
 */
export function useQuote<Q>(
  inputs: unknown[],
  quote: ((chain: Querier, network: Network) => Promise<Q>) | undefined,
): Answered<Q> {
  const app = useApp();
  const { live, network } = app.home ?? app;
  const key = JSON.stringify(inputs, (_, value) => (typeof value === "bigint" ? String(value) : value));
  const queries = (quote ? [quote] : []).map((each) => live.followed(key, () => each(live, network)));
  const [answer = {}] = useSteady<Q>(useQueries({ queries }, live.cache).map(({ data }) => data ?? {}));
  return answer.error === undefined ? answer : { error: answer.error, cause: answer.cause };
}
