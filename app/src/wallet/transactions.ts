import type { Live } from "../chain/live";
import type { Network } from "../chain/network";
import type { Event, TxResult } from "../chain/transaction";
import { toBase64 } from "../chain/wire";
import type { Failure } from "./failure";
import type { WalletLink } from "./link";
import type { Message } from "./sign";

/** The progress of a transaction. */
export type Progress =
  | { stage: "checking" | "signing" }
  | { stage: "waiting"; hash: string; late: boolean }
  | { stage: "done"; hash: string; height: number; events: Event[] }
  | { stage: "failed"; why: Failure; hash?: string };

/** The messages of a transaction, or how to make them once their deadline is known. */
export type Calls = Message[] | ((deadline: number) => Message[]);

/** Time to sign a transaction and get it into a block, seconds. */
const DEADLINE = 120;
const PENDING = "mars.pending";
/** Time after which a transaction counts as late, in milliseconds. The app goes on looking for it. */
const LATE = 60_000;
/** SDK codes that go away with a new simulation and signature: out of gas, insufficient fee, wrong sequence. */
const RETRYABLE = [11, 13, 32];

type Pending = { place: string; hash: string };
type Broadcast = { code: number; codespace: string; log: string };

/** Sends transactions and follows them. Each place in the app that sends has its own progress, which survives a reload. */
export class Transactions {
  private readonly network: Network;
  private readonly live: Live;
  private readonly link: WalletLink;
  /** Where the browser keeps the transaction that is on its way. */
  private readonly stored: string;
  /** The last transaction of each place, by its hash. */
  private latest = new Map<string, string>();
  private all = new Map<string, Progress>();
  private watchers = new Set<() => void>();

  constructor(network: Network, live: Live, link: WalletLink) {
    this.network = network;
    this.live = live;
    this.link = link;
    this.stored = `${PENDING}.${live.chainId}`;
    const pending = sessionStorage.getItem(this.stored);
    if (pending !== null) {
      const { place, hash } = JSON.parse(pending) as Pending;
      void this.waitForBlock(place, hash);
    }
  }

  watch = (changed: () => void) => {
    this.watchers.add(changed);
    return () => {
      this.watchers.delete(changed);
    };
  };

  progress = (place: string): Progress | undefined => this.all.get(place);

  clear(place: string): void {
    const progress = this.all.get(place);
    if (progress?.stage === "done" || progress?.stage === "failed") this.set(place, undefined);
  }

  /** Simulates the messages on the chain, has the wallet sign them, broadcasts them and waits for the block. */
  async send(place: string, sender: string, calls: Calls): Promise<void> {
    this.set(place, { stage: "checking" });
    try {
      const { Signer } = await import("./sign");
      const signer = await Signer.of(this.network, sender, await this.link.signer());
      for (let last = false; ; last = true) {
        const messages = Array.isArray(calls)
          ? calls
          : calls((await this.live.nextTime(this.network.file.network_type)) + DEADLINE);
        const gas = await signer.simulate(messages);
        this.set(place, { stage: "signing" });
        const { bytes, hash } = await signer.sign(messages, gas);
        // Stored before it is sent, so that the page finds it again after a reload at any moment.
        sessionStorage.setItem(this.stored, JSON.stringify({ place, hash } satisfies Pending));
        const sent = await this.live.rpc.call<Broadcast>("broadcast_tx_sync", { tx: toBase64(bytes) });
        if (sent.code === 0) return await this.waitForBlock(place, hash);
        sessionStorage.removeItem(this.stored);
        if (last || sent.codespace !== "sdk" || !RETRYABLE.includes(sent.code)) throw new Error(sent.log);
      }
    } catch (error) {
      await this.fail(place, (error as Error).message);
    }
  }

  /** Looks for a transaction until it is in a block, or another one is sent from the same place. */
  private async waitForBlock(place: string, hash: string): Promise<void> {
    const began = Date.now();
    this.latest.set(place, hash);
    const bytes = Uint8Array.from(hash.match(/../g) ?? [], (pair) => Number.parseInt(pair, 16));
    for (let wait = 50; ; wait = Math.min(1_000, wait * 1.5)) {
      const late = Date.now() - began > LATE;
      if (this.latest.get(place) !== hash) return;
      const progress = this.all.get(place);
      if (progress?.stage !== "waiting" || progress.late !== late)
        this.set(place, { stage: "waiting", hash, late });
      const found = await this.live.rpc
        .call<{ height: string; tx_result: TxResult }>("tx", { hash: toBase64(bytes), prove: false })
        .catch(() => undefined);
      if (found !== undefined) {
        sessionStorage.removeItem(this.stored);
        const { code, log, events } = found.tx_result;
        if (code) await this.fail(place, log, hash);
        else this.set(place, { stage: "done", hash, height: Number(found.height), events });
        return this.live.refresh(true);
      }
      await new Promise((resolve) => setTimeout(resolve, wait));
    }
  }

  private async fail(place: string, text: string, hash?: string): Promise<void> {
    // The meanings of all refusals are not needed before.
    const { failure } = await import("./failure");
    this.set(place, { stage: "failed", why: failure(text), ...(hash !== undefined && { hash }) });
  }

  private set(place: string, progress: Progress | undefined): void {
    if (progress === undefined) this.all.delete(place);
    else this.all.set(place, progress);
    for (const changed of this.watchers) changed();
  }
}
