import { useQueries } from "@tanstack/preact-query";
import { hasChannels, type Network, nextTime, type Query, unlessRefused } from "mars-sdk";
import type { PoolResponse as Farm } from "mars-sdk/schema/incentives";
import { createContext, useContext, useEffect, useRef, useState, useSyncExternalStore } from "preact/compat";
import type { Answer, Live } from "../chain/live";
import { pace } from "../chain/pace";
import type { Account, WalletLink } from "../wallet/link";
import type { Progress, Transactions } from "../wallet/transactions";
import { seen } from "./seen";

export type App = {
  network: Network;
  live: Live;
  link: WalletLink;
  transactions: Transactions;
  /** On another chain: the app of the chain that has the protocol. */
  home?: App;
  /** Whether `network` may still gain assets that the DAO has listed. */
  isListing?: boolean;
};
export const AppContext = createContext<App | undefined>(undefined);

export function useApp(): App {
  const app = useContext(AppContext);
  if (app === undefined) throw new Error("This component is outside of the app.");
  return app;
}

/** A value from outside of the components. */
export const useStore = <T>(watch: (changed: () => void) => () => void, read: () => T): T =>
  useSyncExternalStore(watch, read);

/** Follows every block while the component is on screen. For anything that signs, quotes or awaits a payment. */
export function useClosePace(): void {
  useEffect(pace.hold, []);
}

const NOTHING: Answer<never> = {};
export type Answered<T> = Answer<T> & {
  /** The query has changed, and this is still the answer to the last one. */
  stale?: boolean;
};

/** Answers that follow the chain. Only the chain's responses are cached: each render converts them anew. */
export function useAnswers<T>(questions: Query<T>[], chain?: Live): Answered<T>[] {
  const app = useApp();
  const live = chain ?? app.live;
  const queries = questions.map((question) => live.watched(question.derived?.from ?? question));
  return useQueries({ queries }, live.cache).map(({ data: answer = NOTHING }, at) => {
    const turn = questions[at]?.derived?.turn;
    if (turn === undefined || answer.value === undefined) return answer as Answered<T>;
    try {
      return { ...answer, value: turn(answer.value) };
    } catch (error) {
      return { error: (error as Error).message, cause: error };
    }
  });
}

/** For queries that change as people type: until all are answered, the last answers stay, marked as stale. */
export function useSteadyAnswers<T>(questions: Query<T>[], chain?: Live): Answered<T>[] {
  return useSteady(useAnswers(questions, chain));
}

export function useSteady<T>(answers: Answered<T>[]): Answered<T>[] {
  const last = useRef<Answered<T>[]>([]);
  if (answers.some(({ height, error }) => height === undefined && error === undefined))
    return last.current.map((answer) => ({ ...answer, stale: true }));
  last.current = answers;
  return answers;
}

/**
 * What takes more than one query, such as history. It is loaded once, or `every` so many milliseconds (twice as many
 * unless the pace is close), and again after a failure.
 * `key` must name everything that `load` depends on; without `load`, nothing is loaded.
 */
export function useLoad<T>(
  key: unknown[],
  load: (() => Promise<T>) | undefined,
  { every }: { every?: number } = {},
): Answered<T> {
  const { live } = useApp();
  const queries = (load ? [load] : []).map((each) => live.loaded(key, each, every));
  return useQueries({ queries }, live.cache)[0]?.data ?? NOTHING;
}

export function useAnswer<T>(question: Query<T> | undefined, chain?: Live): Answered<T> {
  const [answer] = useAnswers(question === undefined ? [] : [question], chain);
  return answer ?? NOTHING;
}

/** The pools whose liquidity earns rewards, where the network has them. */
export function useFarms(): Farm[] | undefined {
  const { network } = useApp();
  return useAnswer(network.has("incentives") ? network.query("incentives", { pools: {} }) : undefined).value
    ?.pools;
}

/** The connection to the node. Renders again with every block. */
export function useLive(): Live {
  const { live } = useApp();
  useStore(live.watchConnection, () => `${live.connection} ${live.waking} ${live.block?.height}`);
  return live;
}

/** Time of the newest block, seconds. */
export const useNow = () => useLive().block?.time ?? 0;

/** Like `useNow`, but also right if the chain was idle before the component appeared. */
export function useNextTime(): number {
  const { live, network } = useApp();
  const [next, set] = useState(0);
  useEffect(() => {
    // Without an answer, the time of the newest block stands in.
    nextTime(live.rpc, network).then(set, () => {});
  }, [live, network]);
  return Math.max(next, useNow());
}

export function useWallet() {
  const { link } = useApp();
  return useStore(link.watch, () => link.wallet);
}

export function useAccount(): Account | undefined {
  const wallet = useWallet();
  return wallet.state === "connected" ? wallet.account : undefined;
}

/** Progress of the last transaction that the account sent from a place in the app, in whichever tab. */
export function useProgress(place: string): Progress | undefined {
  const { transactions } = useApp();
  // Another account has another progress.
  useWallet();
  useEffect(() => transactions.observe(place), [transactions, place]);
  const progress = useStore(transactions.watch, () => transactions.progress(place));
  useEffect(() => progress && seen.showing(progress), [progress]);
  return progress;
}

export function useTitle(title: string): void {
  useEffect(() => {
    document.title = `${title} · Mars`;
  }, [title]);
}

/** The names of the Hyperlane routes to EVM chains. From other chains, the app could not bring USDM back. */
export function useRouteNames(): Answered<string[]> {
  const app = useApp();
  const { live, network } = app.home ?? app;
  const read = async () =>
    (await live.query(network.query("hyperlane", { routes: {} }))).routes.flatMap(({ terms }) =>
      terms.address_bytes === 20 ? terms.name : [],
    );
  const names = useLoad(["route names"], network.has("hyperlane") ? read : undefined);
  return network.has("hyperlane") ? names : { value: [] };
}

/** Whether this chain has a bridge, a route or a channel to another one. */
export function useConnected(): boolean {
  const { live, network } = useApp();
  const routes = useRouteNames().value ?? [];
  const bridged = network.has("bridge") || routes.length > 0;
  const channels = useLoad(
    ["any channel"],
    bridged ? undefined : async () => (await unlessRefused(live.query(hasChannels))) ?? false,
  );
  return bridged || channels.value === true;
}

/** Whether this is a test chain, where anybody can create coins and move time. */
export const useTestChain = () => useLive().hasControls;
