import {
  createContext,
  useCallback,
  useContext,
  useEffect,
  useRef,
  useState,
  useSyncExternalStore,
} from "react";

import type { Answer, Live } from "../chain/live";
import type { Network } from "../chain/network";
import type { Query } from "../chain/query";
import type { PoolResponse as Farm } from "../chain/schema/incentives";
import type { Account, WalletLink } from "../wallet/link";
import type { Progress, Transactions } from "../wallet/transactions";

export type App = {
  network: Network;
  live: Live;
  link: WalletLink;
  transactions: Transactions;
};
export const AppContext = createContext<App | undefined>(undefined);

export function useApp(): App {
  const app = useContext(AppContext);
  if (app === undefined) throw new Error("This component is outside of the app.");
  return app;
}

/** A value from outside of React. Tests render pages without a browser, which needs the last argument. */
const useStore = <T>(watch: (changed: () => void) => () => void, read: () => T): T =>
  useSyncExternalStore(watch, read, read);

/** The value as it was when `key` last changed. */
function useKept<T>(key: string, value: T): T {
  const [kept, keep] = useState({ key, value });
  if (kept.key === key) return kept.value;
  keep({ key, value });
  return value;
}

const NOTHING: Answer<never> = {};
export type Answered<T> = Answer<T> & {
  /** The query has changed, and this is still the answer to the last one. */
  stale?: boolean;
};

/** Answers as of the newest block. While changed queries load, the last answers stay and are marked as stale. */
export function useAnswers<T>(questions: Query<T>[]): Answered<T>[] {
  const answers = useChainAnswers(questions.map((question) => question.derived?.from ?? question));
  // A stale answer is converted by the query that it belongs to.
  const answered = useRef(questions);
  if (!answers.some((answer) => answer.stale)) answered.current = questions;
  return answers.map((answer, at) => {
    const turn = answered.current[at]?.derived?.turn;
    if (turn === undefined || answer.value === undefined) return answer as Answered<T>;
    try {
      return { ...answer, value: turn(answer.value) };
    } catch (error) {
      return { error: (error as Error).message };
    }
  });
}

function useChainAnswers<T>(questions: Query<T>[]): Answered<T>[] {
  const { live } = useApp();
  const asked = useKept(questions.map((question) => question.key).join("\n"), questions);
  const last = useRef<Answered<T>[]>([]);
  const subscribe = useCallback(
    (changed: () => void) => {
      const ends = asked.map((question) => live.watch(question, changed));
      return () => {
        for (const end of ends) end();
      };
    },
    [asked, live],
  );
  return useStore(subscribe, () => {
    const now = asked.map((question) => (live.answer(question.key) ?? NOTHING) as Answer<T>);
    const waits = now.some((answer) => answer.value === undefined && answer.error === undefined);
    const next = waits
      ? last.current.map((answer) => (answer.stale ? answer : { ...answer, stale: true }))
      : now;
    const same = next.length === last.current.length && next.every((each, at) => each === last.current[at]);
    if (!same) last.current = next;
    return last.current;
  });
}

export function useAnswer<T>(question: Query<T> | undefined): Answered<T> {
  const [answer] = useAnswers(question === undefined ? [] : [question]);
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
  useStore(live.watchConnection, () => `${live.connection} ${live.block?.height}`);
  return live;
}

/** Time of the newest block, seconds. */
export const useNow = () => useLive().block?.time ?? 0;

/** Like `useNow`, but also right if the chain was idle before the component appeared. */
export function useNextTime(): number {
  const { live, network } = useApp();
  const [next, set] = useState(0);
  useEffect(() => {
    void live.nextTime(network.file.network_type).then(set);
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

/** Progress of the last transaction that was sent from a place in the app. */
export function useProgress(place: string): Progress | undefined {
  const { transactions } = useApp();
  return useStore(transactions.watch, () => transactions.progress(place));
}

export function useTitle(title: string): void {
  useEffect(() => {
    document.title = `${title} · Mars`;
  }, [title]);
}

/** The pages that make sense here: those for other chains need a bridge or a channel to one. */
export function useOpenPages<P extends { connected?: true }>(pages: P[]): P[] {
  const { live, network } = useApp();
  const [connected, set] = useState(network.has("bridge"));
  useEffect(() => {
    if (!network.has("bridge")) void live.hasChannels().then(set);
  }, [live, network]);
  return pages.filter((page) => connected || !page.connected);
}

/** Whether this is a test chain, where anybody can create coins and move time. */
export function useTestChain(): boolean {
  const { live, network } = useApp();
  const [test, set] = useState(false);
  useEffect(() => {
    void live.hasControls(network.file.network_type).then(set);
  }, [live, network]);
  return test;
}
