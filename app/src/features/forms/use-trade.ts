import { useQueries } from "@tanstack/react-query";
import type { Comparison, TradeRequest } from "mars-sdk";
import { quoteTrade } from "mars-sdk";
import type { Answered } from "../../state/hooks";
import { useApp, useSteady } from "../../state/hooks";

/** The quotes of every way to make a trade, as of the newest block. After a failure there are none. */
export function useTrade(request: TradeRequest | undefined): Answered<Comparison> {
  const app = useApp();
  const { live, network } = app.home ?? app;
  const key = JSON.stringify(request, (_, value) => (typeof value === "bigint" ? String(value) : value));
  const queries = (request ? [request] : []).map((each) =>
    live.followed(key, () => quoteTrade(live, network, each)),
  );
  const [answer = {}] = useSteady(useQueries({ queries }, live.cache).map(({ data }) => data ?? {}));
  return answer.error === undefined ? answer : { error: answer.error };
}
