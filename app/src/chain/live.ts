import { QueryClient, QueryObserver, queryOptions, replaceEqualDeep } from "@tanstack/preact-query";
import { lacksIndex, latestBlock, type Network, type Query, Rpc, runQuery, unlessRefused } from "mars-sdk";
import { t } from "../i18n";
import { UserError } from "../i18n/user-error";
import { pace, untilVisible } from "./pace";

export type Answer<T> = {
  value?: T;
  /** Why there is no newer value, as raw text. The last value stays. */
  error?: string;
  /** The same as it was thrown, for `explainError`. */
  cause?: unknown;
  /** The block that the value is of. */
  height?: number;
};
export type Block = { height: number; time: number };
export type Connection = "connecting" | "live" | "stalled" | "lost" | "wrong chain";

/** A failure that polling would only repeat, so the node is not asked again. */
export class LastingError extends UserError {}

/** How often the node is asked for its newest block, and again for what it did not have; milliseconds. */
const POLL = 3_000;
const RETRY = 10_000;
/** How often anything but balances is read while the pace is not close; milliseconds. */
const SWEEP = 30_000;
/** For how long after a change everything is read with each block, since a node may lag; milliseconds. */
const SETTLING = 8_000;
/** The age at which the newest block counts as old, seconds. */
const STALLED = 60;
/** Batches in flight at once. A public node allows a client 16 requests. */
const LANES = 4;

/** Compares two balances: amounts, cw20 responses, or maps of coins. */
function differs(a: unknown, b: unknown): boolean {
  const plain = (value: unknown) => (value instanceof Map ? [...value] : value);
  const before = plain(a);
  return replaceEqualDeep(before, plain(b)) !== before;
}

/**
 * Keeps everything on screen up to date: after a new block, balances are read again, and the other queries in use as
 * `pace` says. It polls, because public nodes refuse subscriptions or let them fall silent.
 */
export class Live {
  readonly rpc: Rpc;
  readonly chainId: string;
  readonly cache = new QueryClient({
    // `Rpc` retries by itself, and a local node is there while the browser is offline.
    defaultOptions: { queries: { retry: false, networkMode: "always", gcTime: 30_000 } },
  });
  block: Block | undefined;
  connection: Connection = "connecting";
  /** Whether the node has developer controls. Such a chain has its own clock, and may make no blocks while idle. */
  hasControls = false;
  /** Another chain stays connected once it was read, so it is polled rarely unless the pace is close. */
  isRemote = false;
  /** Above 0 while the figures on screen are from before a sleep. */
  waking = 0;
  /** Searches that took the node too long. They get another attempt only once something has happened. */
  readonly abandoned = new Set<string>();
  private askControls: boolean;
  private seenAt = 0;
  /** When everything was last read, by this device's clock and by the chain's; milliseconds. */
  private swept = { at: 0, chainTime: 0 };
  private settledAt = 0;
  private readonly network: Network;
  private readonly status: QueryObserver<null>;

  constructor(
    network: Network,
    rpc = new Rpc(network.rpcs, { chainId: network.file.chain_id, lanes: LANES }),
  ) {
    this.rpc = rpc;
    this.network = network;
    this.chainId = network.file.chain_id;
    this.askControls = network.file.network_type === "devnet";
    this.status = new QueryObserver<null>(this.cache, {
      queryKey: ["status"],
      queryFn: () => this.poll(),
      refetchInterval: () => (this.isRemote && !pace.isClose() ? SWEEP : pace.interval(POLL)),
    });
    this.status.subscribe(() => {});
    pace.onQuickened(() => void this.status.refetch({ cancelRefetch: false }));
    globalThis.document?.addEventListener("visibilitychange", () => document.hidden || void this.wake());
  }

  /** Calls back when the connection or the newest block may have changed. */
  watchConnection = (changed: () => void) => this.status.subscribe(changed);

  /** The age of the newest block, seconds. */
  age(): number {
    return (
      Date.now() / 1000 - (this.hasControls ? this.seenAt : Math.min(this.seenAt, this.block?.time ?? 0))
    );
  }

  /** Sends a query once, by default for the newest block. */
  async query<T>(question: Query<T>, height?: number): Promise<T> {
    return (await runQuery(this.rpc, question, height)).value;
  }

  /** Updates everything now, as after a transaction. */
  refresh(): void {
    this.abandoned.clear();
    this.settledAt = Date.now() + SETTLING;
    void this.status.refetch();
    void this.cache.invalidateQueries({ queryKey: ["state"] });
  }

  /** A phone keeps a page for days without running it. Its figures count as old until they are read again. */
  private async wake(): Promise<void> {
    if (this.age() <= STALLED) {
      this.refresh();
      return this.cache.invalidateQueries({ predicate: ({ meta }) => meta?.repeats === true });
    }
    this.waking++;
    this.abandoned.clear();
    await this.cache.invalidateQueries();
    this.waking--;
    await this.status.refetch();
  }

  /** A query that follows the chain, for TanStack Query. */
  watched(question: Query<unknown>) {
    const isBalance = this.isBalance(question);
    const options = this.answering(["state", question.key], async (last) => {
      const found = await this.readAfter(last?.height ?? 0, question);
      // What left the wallet may be in a stake now, and the total must not miss it.
      if (isBalance && !pace.isClose() && last?.value !== undefined && differs(last.value, found.value))
        this.update(true);
      return found;
    });
    return { ...options, meta: { isBalance } };
  }

  /** Shares of pools and other positions do not count. */
  private isBalance({ shownAs: { contract, message } }: Query<unknown>): boolean {
    if (contract === undefined) return "bank" in Object(message);
    return "balance" in Object(message) && this.network.knownAsset({ cw20: contract }) !== undefined;
  }

  /** Behind a load balancer, a node that lags must not bring an earlier balance back. */
  private async readAfter(height: number, question: Query<unknown>): Promise<Answer<unknown>> {
    const [found] = await Promise.all([runQuery(this.rpc, question), this.identified()]);
    if (found.height >= height) return found;
    return (await unlessRefused(runQuery(this.rpc, question, height))) ?? found;
  }

  /** The result of several queries, which follows the chain like a single one. */
  followed<T>(key: string, load: () => Promise<T>) {
    return this.answering<T>(["state", key], async () => {
      await this.identified();
      return { height: this.block?.height ?? 0, value: await load() };
    });
  }

  /** Anything else that is loaded, for TanStack Query. */
  loaded<T>(key: unknown[], load: () => Promise<T>, every?: number) {
    return queryOptions({
      ...this.answering(["loaded", ...key], async () => ({ value: await load() })),
      meta: { repeats: every !== undefined },
      staleTime: every === undefined ? 60_000 : 0,
      refetchInterval: ({ state: { data } }) =>
        !(data?.cause instanceof LastingError) &&
        (every === undefined ? data?.error !== undefined && RETRY : pace.interval(every)),
    });
  }

  /** A failure is part of the answer, so that it stays on screen during the next attempt. */
  private answering<T>(queryKey: unknown[], ask: (last: Answer<T> | undefined) => Promise<Answer<T>>) {
    return queryOptions({
      queryKey,
      staleTime: POLL,
      queryFn: async (): Promise<Answer<T>> => {
        await untilVisible();
        const last = this.cache.getQueryData<Answer<T>>(queryKey);
        try {
          return await ask(last);
        } catch (error) {
          if (!lacksIndex(error)) return { ...last, error: (error as Error).message, cause: error };
          const cause = new LastingError(
            t("This node does not index transactions, so their history cannot be shown."),
          );
          return { error: cause.message, cause };
        }
      },
    });
  }

  /** No answer counts before the node has said which chain it runs, and what time it is there. */
  async identified(): Promise<void> {
    if (this.block === undefined) await this.status.refetch({ cancelRefetch: false });
    if (this.connection === "wrong chain") throw new UserError(t("Wrong chain"));
    if (this.block === undefined) throw new UserError(t("Node unreachable"));
  }

  private async poll(): Promise<null> {
    await untilVisible();
    this.connection = await this.readStatus().catch(() => "lost" as const);
    if (this.connection === "stalled" || this.connection === "wrong chain") this.rpc.next();
    if (this.connection === "live" || this.connection === "stalled") this.update(this.isSweepDue());
    return null;
  }

  private clocks() {
    return { at: Date.now(), chainTime: 1000 * (this.block?.time ?? 0) };
  }

  private isSweepDue(): boolean {
    const { at, chainTime } = this.clocks();
    // A test chain's clock can jump, either way.
    const passed = Math.max(at - this.swept.at, Math.abs(chainTime - this.swept.chainTime));
    return pace.isClose() || at < this.settledAt || passed >= SWEEP;
  }

  /** Reads outdated balances and failed queries again, and in a `sweep` all that is outdated. */
  private update(sweep: boolean): void {
    if (sweep) this.swept = this.clocks();
    void this.cache.invalidateQueries(
      {
        queryKey: ["state"],
        predicate: ({ state, meta }) => {
          const { error, height }: Answer<unknown> = state.data ?? {};
          if (error === undefined)
            return (sweep || meta?.isBalance === true) && height !== this.block?.height;
          // Finding an account's loans takes many queries for loans that do not exist.
          return !error.includes("not_found") || (sweep && Date.now() - state.dataUpdatedAt > RETRY);
        },
      },
      { cancelRefetch: false },
    );
  }

  private async readStatus(): Promise<Connection> {
    const [{ chainId, ...block }] = await Promise.all([latestBlock(this.rpc), this.findControls()]);
    if (chainId !== this.chainId) return "wrong chain";
    if (block.height !== this.block?.height) this.seenAt = Date.now() / 1000;
    this.block = block;
    return !this.hasControls && this.age() > STALLED ? "stalled" : "live";
  }

  private async findControls(): Promise<void> {
    if (!this.askControls) return;
    // A proxy may block the method in any way, which says nothing about the rest of the node.
    const info = await unlessRefused(this.rpc.call("dev_nodeInfo")).catch(() => null);
    this.hasControls = Boolean(info);
    this.askControls = info === null && this.block === undefined;
  }
}
