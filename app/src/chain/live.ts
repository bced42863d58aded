import { openChannels } from "./ibc";
import type { Query } from "./query";
import { BATCH, NodeError, Rpc } from "./rpc";
import { fromBase64 } from "./wire";

export type Answer<T> = {
  value?: T;
  /** Why there is no newer value. The last one stays. */
  error?: string;
  /** The block that the value is of. */
  height?: number;
};
export type Block = { height: number; time: number };
export type Connection = "connecting" | "live" | "polling" | "lost" | "wrong chain";

/** Minimum time between two refreshes, milliseconds. */
const MIN_INTERVAL = 3_000;
/** How long unused answers are kept, milliseconds, so that going back to a page is instant. */
const CACHED_FOR = 30_000;

type Watched = { question: Query<unknown>; answer: Answer<unknown>; watchers: Set<() => void> };
type Abci = { response: { code?: number; log?: string; value?: string | null } };
type Status = {
  node_info: { network: string };
  sync_info: { latest_block_height: string; latest_block_time: string };
};
type Header = { result?: { data?: { value?: { header?: { height: string; time: string } } } } };

const toSeconds = (time: string) => Date.parse(time) / 1000;

/** Keeps everything on screen up to date: after a block, all queries are sent again, for the same height. */
export class Live {
  readonly rpc: Rpc;
  readonly chainId: string;
  block: Block | undefined;
  connection: Connection = "connecting";
  private watched = new Map<string, Watched>();
  private watchers = new Set<() => void>();
  private timer: ReturnType<typeof setTimeout> | undefined;
  private running: Promise<void> = Promise.resolve();
  private nextRefresh = 0;
  private controls: Promise<boolean> | undefined;
  private connected: Promise<boolean> | undefined;

  constructor(address: string, chainId: string) {
    this.rpc = new Rpc(address);
    this.chainId = chainId;
    document.addEventListener("visibilitychange", () => this.refresh());
    this.subscribe();
    this.refresh(true);
  }

  /** Calls back when the connection or the newest block changes. */
  watchConnection = (changed: () => void) => {
    this.watchers.add(changed);
    return () => {
      this.watchers.delete(changed);
    };
  };

  /** Keeps the answer fresh, and calls back when it changes. */
  watch(question: Query<unknown>, changed: () => void): () => void {
    const entry = this.watched.get(question.key) ?? { question, answer: {}, watchers: new Set() };
    this.watched.set(question.key, entry);
    if (entry.watchers.size === 0) this.refresh(true);
    entry.watchers.add(changed);
    return () => {
      entry.watchers.delete(changed);
      setTimeout(() => {
        const forgotten = entry.watchers.size === 0 && this.watched.get(question.key) === entry;
        if (forgotten) this.watched.delete(question.key);
      }, CACHED_FOR);
    };
  }

  answer = (key: string): Answer<unknown> | undefined => this.watched.get(key)?.answer;

  /** Sends a query once, by default for the newest block. */
  async query<T>(question: Query<T>, height?: number): Promise<T> {
    return this.read(question, await this.rpc.call<Abci>("abci_query", paramsOf(question, height)), height);
  }

  /** Whether the node has developer controls. Only nodes of a devnet are asked. */
  hasControls(kind: string | undefined): Promise<boolean> {
    if (kind !== "devnet") return Promise.resolve(false);
    this.controls ??= this.rpc.call("dev_nodeInfo").then(
      () => true,
      (error) => {
        // The node was not reached, so this is not an answer.
        if (!(error instanceof NodeError)) this.controls = undefined;
        return false;
      },
    );
    return this.controls;
  }

  /** The time of a block made now, in whole seconds. The newest block of an idle chain can be much older. */
  async nextTime(kind: string | undefined): Promise<number> {
    // A chain with developer controls has a clock of its own.
    const info = (await this.hasControls(kind))
      ? await this.rpc.call<{ next_time: string }>("dev_nodeInfo").catch(() => undefined)
      : undefined;
    return Math.floor(info ? toSeconds(info.next_time) : Math.max(this.block?.time ?? 0, Date.now() / 1000));
  }

  /** Whether tokens can be sent to other chains. Channels are opened rarely, so this is asked once. */
  hasChannels(): Promise<boolean> {
    this.connected ??= this.query(openChannels).then(
      (channels) => channels.length > 0,
      () => false,
    );
    return this.connected;
  }

  /** Schedules the next refresh; `soon` skips the minimum time, after opening a page or sending a transaction. */
  refresh(soon = false): void {
    if (document.hidden || (this.timer !== undefined && !soon)) return;
    clearTimeout(this.timer);
    const wait = soon ? 0 : Math.max(0, this.nextRefresh - Date.now());
    this.timer = setTimeout(() => {
      this.timer = undefined;
      this.running = this.running.then(() => this.refreshAll()).catch(() => this.setConnection("lost"));
    }, wait);
  }

  private async refreshAll(): Promise<void> {
    this.nextRefresh = Date.now() + MIN_INTERVAL;
    if (this.connection !== "live" || this.block === undefined) {
      if (!(await this.pollStatus())) return;
    }
    const height = this.block?.height ?? 0;
    const all = [...this.watched.values()].filter((entry) => entry.watchers.size > 0);
    for (let at = 0; at < all.length; at += BATCH) await this.queryBatch(all.slice(at, at + BATCH), height);
    for (const entry of all) for (const changed of entry.watchers) changed();
    this.notify();
  }

  /** Finds the newest block without the websocket; false if the node runs another chain. */
  private async pollStatus(): Promise<boolean> {
    const { node_info, sync_info } = await this.rpc.call<Status>("status");
    if (node_info.network !== this.chainId) {
      this.setConnection("wrong chain");
      return false;
    }
    this.block = {
      height: Number(sync_info.latest_block_height),
      time: toSeconds(sync_info.latest_block_time),
    };
    if (this.connection !== "live") this.setConnection("polling");
    return true;
  }

  private async queryBatch(part: Watched[], height: number): Promise<void> {
    const calls = part.map(({ question }) => ({ method: "abci_query", params: paramsOf(question, height) }));
    const results = await this.rpc.send(calls);
    for (const [index, entry] of part.entries()) {
      try {
        const value = await this.read(entry.question, results[index] as Abci | NodeError, height);
        entry.answer = { value, height };
      } catch (error) {
        entry.answer = { ...entry.answer, error: (error as Error).message };
      }
    }
  }

  /** Reads a reply, and queries the pages that follow it. */
  private async read<T>(question: Query<T>, reply: Abci | NodeError, height?: number): Promise<T> {
    if (reply instanceof NodeError) throw reply;
    const { code, log, value } = reply.response;
    if (code) throw new NodeError(log ?? `The node answered with code ${code}.`);
    const bytes = fromBase64(value ?? "");
    const answer = question.read(bytes);
    const next = question.more?.(answer, bytes);
    return next === undefined ? answer : this.query(next, height);
  }

  private setConnection(line: Connection): void {
    this.connection = line;
    this.notify();
  }

  private notify(): void {
    for (const changed of this.watchers) changed();
  }

  /** Follows new blocks by websocket. While that is closed, each attempt to reopen it also polls the node. */
  private subscribe(): void {
    const socket = new WebSocket(`${this.rpc.address.replace(/^http/, "ws")}/websocket`);
    socket.onopen = () => {
      const params = { query: "tm.event='NewBlockHeader'" };
      socket.send(JSON.stringify({ jsonrpc: "2.0", id: 1, method: "subscribe", params }));
    };
    socket.onmessage = ({ data }) => {
      const header = (JSON.parse(data as string) as Header).result?.data?.value?.header;
      if (header === undefined) return;
      // The node may have restarted with another chain, so `pollStatus` checks it first.
      if (this.connection === "polling") this.connection = "live";
      this.block = { height: Number(header.height), time: toSeconds(header.time) };
      this.refresh();
    };
    socket.onclose = () => {
      if (this.connection === "live") this.setConnection("polling");
      setTimeout(() => {
        this.subscribe();
        this.refresh();
      }, MIN_INTERVAL);
    };
  }
}

function paramsOf({ path, data }: Query<unknown>, height?: number) {
  return { path, data, prove: false, ...(height !== undefined && { height: String(height) }) };
}
