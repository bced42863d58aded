import { QueryClient, QueryObserver, queryOptions } from "@tanstack/preact-query";
import { lacksIndex, latestBlock, type Network, type Query, Rpc, runQuery, unlessRefused } from "mars-sdk";
import { t } from "../i18n";

export type Answer<T> = {
  value?: T;
  /** Why there is no newer value. The last one stays. */
  error?: string;
  /** The node cannot give the value at all, so it is not asked again. */
  lasting?: true;
  /** The block that the value is of. */
  height?: number;
};
export type Block = { height: number; time: number };
export type Connection = "connecting" | "live" | "stalled" | "lost" | "wrong chain";

/** How often the node is asked for its newest block, and again for what it did not have; milliseconds. */
const POLL = 3_000;
const RETRY = 10_000;
/** The age at which the newest block counts as old, seconds. */
const STALLED = 60;
/** Batches in flight at once. A public node allows a client 16 requests. */
const LANES = 4;

/**
 * Keeps everything on screen up to date: after a new block, the queries in use are sent again. It polls, because
 * public nodes refuse subscriptions or let them fall silent, and a status is hardly larger than a header.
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
  /** Above 0 while the figures on screen are from before a sleep. */
  waking = 0;
  private askControls: boolean;
  private seenAt = 0;
  private readonly status: QueryObserver<null>;

  constructor(
    network: Network,
    rpc = new Rpc(network.rpcs, { chainId: network.file.chain_id, lanes: LANES }),
  ) {
    this.rpc = rpc;
    this.chainId = network.file.chain_id;
    this.askControls = network.file.network_type === "devnet";
    this.status = new QueryObserver<null>(this.cache, {
      queryKey: ["status"],
      queryFn: () => this.poll(),
      refetchInterval: POLL,
    });
    this.status.subscribe(() => {});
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
    void this.status.refetch();
    void this.cache.invalidateQueries({ queryKey: ["state"] });
  }

  /** A phone keeps a page for days without running it. Its figures count as old until they are read again. */
  async wake(): Promise<void> {
    if (this.age() <= STALLED) return;
    this.waking++;
    await this.cache.invalidateQueries();
    this.waking--;
    await this.status.refetch();
  }

  /** A query that follows the chain, for TanStack Query. */
  watched(question: Query<unknown>) {
    return this.answering(["state", question.key], async (last) => {
      const [found] = await Promise.all([runQuery(this.rpc, question), this.identified()]);
      if (found.height >= (last?.height ?? 0)) return found;
      // Behind a load balancer, a node that lags must not bring an earlier balance back.
      return (await unlessRefused(runQuery(this.rpc, question, last?.height))) ?? found;
    });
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
      staleTime: every === undefined ? 60_000 : 0,
      refetchInterval: ({ state: { data } }) =>
        !data?.lasting && (every ?? (data?.error !== undefined && RETRY)),
    });
  }

  /** A failure is part of the answer, so that it stays on screen during the next attempt. */
  private answering<T>(queryKey: unknown[], ask: (last: Answer<T> | undefined) => Promise<Answer<T>>) {
    return queryOptions({
      queryKey,
      staleTime: POLL,
      queryFn: async (): Promise<Answer<T>> => {
        const last = this.cache.getQueryData<Answer<T>>(queryKey);
        try {
          return await ask(last);
        } catch (error) {
          if (!lacksIndex(error)) return { ...last, error: (error as Error).message };
          return {
            error: t("This node does not index transactions, so their history cannot be shown."),
            lasting: true,
          };
        }
      },
    });
  }

  /** No answer counts before the node has said which chain it runs, and what time it is there. */
  private async identified(): Promise<void> {
    if (this.block === undefined) await this.status.refetch({ cancelRefetch: false });
    if (this.connection === "wrong chain") throw new Error(t("Wrong chain"));
    if (this.block === undefined) throw new Error(t("Node unreachable"));
  }

  private async poll(): Promise<null> {
    this.connection = await this.readStatus().catch(() => "lost" as const);
    if (this.connection === "stalled" || this.connection === "wrong chain") this.rpc.next();
    if (this.connection === "live" || this.connection === "stalled") {
      void this.cache.invalidateQueries(
        {
          queryKey: ["state"],
          predicate: ({ state }) => this.isOutdated(state.data ?? {}, state.dataUpdatedAt),
        },
        { cancelRefetch: false },
      );
    }
    return null;
  }

  private isOutdated({ error, height }: Answer<unknown>, loadedAt: number): boolean {
    if (error === undefined) return height !== this.block?.height;
    // Finding an account's loans takes many queries for loans that do not exist.
    return !error.includes("not_found") || Date.now() - loadedAt > RETRY;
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
