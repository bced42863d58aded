import type { AssetAmount, Calls, Event, GasPrice, Network } from "mars-sdk";
import type { BiddingOptions, Included, Pending, Raise, Sender } from "mars-sdk/signing";

import type { Live } from "../chain/live";
import type { Store } from "../state/storage";
import { deviceStore, tabStore } from "../state/storage";
import type { Failure } from "./failure";
import type { WalletLink } from "./link";
import { type Library, loadSendingCode } from "./sending-code";

/** The progress of a transaction. */
export type Progress =
  | { stage: "queued" | "checking" }
  | { stage: "signing"; fee: AssetAmount }
  /**
   * `hashes`: those of its versions, oldest first. `unclear`: no node confirmed that it has the transaction. `late`: its
   * deadline has passed, so only `resend` broadcasts its bytes again. `raise`: the gas price has risen above its fee.
   * `needsReload`: this page cannot follow it.
   */
  | {
      stage: "waiting";
      hashes: string[];
      unclear?: boolean;
      late?: boolean;
      resend?: () => Promise<unknown>;
      raise?: Raise;
      needsReload?: boolean;
    }
  | { stage: "done"; hash: string; height: number; events: Event[]; tx?: string | undefined }
  | { stage: "failed"; why: Failure; hash?: string };

/** Whether the outcome is still open. Until it is known, its place signs nothing new, which could pay twice. */
export const busy = (progress: Progress | undefined) =>
  progress !== undefined && progress.stage !== "done" && progress.stage !== "failed";

type Stored = Pending & { place: string };

const hashesOf = ({ hash, replaces = [] }: Pending) => [...replaces, hash];
/** A transaction keeps the identity of its first version when its fee is raised. */
const idOf = (pending: Pending) => hashesOf(pending)[0];
const waiting = (pending: Pending) => ({ stage: "waiting" as const, hashes: hashesOf(pending) });

/** How long after its deadline a new visit still looks for a transaction, in milliseconds. */
const REMEMBERED = 86_400_000;

/**
 * The shared list outlives a closed tab. A tab also keeps its own, because another tab may see the outcome and clear
 * the shared one while this one is unloaded.
 */
const storages = (): Store[] => [deviceStore, tabStore];

/** Sends transactions in turn. Each place in the app that sends has its own progress, which outlives its tab. */
export class Transactions {
  private readonly network: Network;
  private readonly live: Live;
  private readonly link: WalletLink;
  /** Where the browser keeps the transactions that are on their way. */
  private readonly key: string;
  private readonly senders = new Map<string, Sender>();
  /** The bytes that each place has signed last, for its receipt. */
  private readonly signed = new Map<string, string>();
  private turn: Promise<unknown>;
  private places: ReadonlyMap<string, Progress> = new Map();
  private watchers = new Set<() => void>();

  constructor(network: Network, live: Live, link: WalletLink) {
    this.network = network;
    this.live = live;
    this.link = link;
    this.key = `mars.pending.${network.file.chain_id}`;
    const stored = storages().flatMap((storage) => this.stored(storage));
    stored.sort((a, b) => hashesOf(a).length - hashesOf(b).length);
    const latest = new Map(stored.map((pending) => [idOf(pending), pending]));
    this.turn = Promise.allSettled([...latest.values()].map((pending) => this.resume(pending)));
  }

  watch = (changed: () => void) => {
    this.watchers.add(changed);
    return () => {
      this.watchers.delete(changed);
    };
  };

  /** Reports when another tab sends a transaction or learns its outcome. Returns the function that stops it. */
  watchOtherTabs(changed: () => void): () => void {
    const listener = (event: StorageEvent): void => {
      if (event.key === this.key) changed();
    };
    addEventListener("storage", listener);
    return () => removeEventListener("storage", listener);
  }

  progress = (place: string): Progress | undefined => this.places.get(place);

  /** The progress of every place; a new map after each change. */
  all = (): ReadonlyMap<string, Progress> => this.places;

  /** Follows what another tab has sent from this place since this one was opened. */
  adopt(place: string): void {
    const pending = this.stored(deviceStore).findLast((each) => each.place === place);
    if (pending && !busy(this.progress(place))) void this.resume(pending);
  }

  clear(place: string): void {
    const stage = this.progress(place)?.stage;
    if (stage === "done" || stage === "failed") this.set(place, undefined);
  }

  /**
   * Waits for earlier transactions, has the wallet sign this one, and follows it until it ends or is late. It offers
   * no higher gas price than was `shown`, until the user raises the fee.
   */
  async send(place: string, address: string, calls: Calls, shown?: GasPrice[], memo = ""): Promise<void> {
    if (busy(this.progress(place))) return;
    this.set(place, { stage: [...this.places.values()].some(busy) ? "queued" : "checking" });
    this.turn = Promise.allSettled([this.turn]).then(async () => {
      const library = await loadSendingCode();
      if (library === undefined) return this.set(place, { stage: "failed", why: { kind: "not loaded" } });
      const outcome = this.sign(library, place, address, calls, memo, shown);
      await this.settle(library, place, outcome, calls);
    });
    await this.turn;
  }

  private async sign(
    { Sender, extraGas }: Library,
    place: string,
    address: string,
    calls: Calls,
    memo: string,
    maxGasPrices?: GasPrice[],
  ): Promise<Included> {
    this.set(place, { stage: "checking" });
    const signer = await this.link.signer(address);
    const sender =
      this.senders.get(address) ?? new Sender({ network: this.network, rpc: this.live.rpc }, signer, address);
    sender.signer = signer;
    this.senders.set(address, sender);
    return sender.send(calls, {
      onQueued: () => this.set(place, { stage: "queued" }),
      onPlanned: ({ fee }) => this.set(place, { stage: "signing", fee }),
      onUnclear: (pending) => this.set(place, { ...waiting(pending), unclear: true }),
      maxGasPrices,
      extraGas,
      memo,
      ...this.bidding(place),
    });
  }

  private bidding(place: string, id?: string): BiddingOptions {
    return {
      onSigned: (pending) => {
        id = idOf(pending);
        this.signed.set(place, pending.tx);
        this.store((all) => [...all.filter((each) => idOf(each) !== id), { ...pending, place }]);
        this.set(place, waiting(pending));
      },
      onOutbid: (raise) => {
        const shown = this.progress(place);
        if (shown?.stage === "waiting" && shown.hashes[0] === id) this.set(place, { ...shown, raise });
      },
    };
  }

  private async resume(pending: Stored): Promise<void> {
    const { place, sender, until, tx } = pending;
    this.signed.set(place, tx);
    this.set(place, waiting(pending));
    const library = await loadSendingCode();
    if (library === undefined)
      return this.set(place, { ...waiting(pending), unclear: true, needsReload: true });
    const outcome = library.followBidding(
      { network: this.network, rpc: this.live.rpc },
      pending,
      () => this.link.signer(sender),
      {
        signal: AbortSignal.timeout(Math.max(0, until - Date.now())),
        ...this.bidding(place, idOf(pending)),
      },
    );
    await this.settle(library, place, outcome);
  }

  /** Shows an outcome. While it is unknown, the search goes on, and other places get their turn. */
  private async settle(
    library: Library,
    place: string,
    outcome: Promise<Included>,
    calls: Calls = [],
  ): Promise<void> {
    const { rpc } = this.live;
    let next: Progress;
    try {
      next = { stage: "done", ...(await outcome), tx: this.signed.get(place) };
    } catch (error) {
      if (error instanceof library.OutcomeUnknown) {
        const { pending, lookalike } = error;
        // A lookalike has done the same in its place, as when another tab has raised the fee.
        const versions = { ...pending, replaces: (pending.replaces ?? []).concat(lookalike ?? []) };
        const resend = () => rpc.call("broadcast_tx_sync", { tx: pending.tx });
        this.set(place, { ...waiting(pending), unclear: true, late: true, resend });
        return void this.settle(library, place, library.follow(rpc, versions), calls);
      }
      const inBlock = error instanceof library.TransactionFailed && { hash: error.hash };
      const why = library.failure(library.withWayOut(error), library.calledContract(this.network, calls));
      next = { stage: "failed", why, ...inBlock };
    }
    const shown = this.progress(place);
    this.set(place, next);
    if (shown?.stage === "waiting") this.store((all) => all.filter((each) => idOf(each) !== shown.hashes[0]));
    this.live.refresh();
  }

  private stored(storage: Store): Stored[] {
    const all: Stored[] = JSON.parse(storage.getItem(this.key) ?? "[]");
    return all.filter(({ until }) => Date.now() < until + REMEMBERED);
  }

  private store(change: (all: Stored[]) => Stored[]): void {
    for (const storage of storages()) {
      const all = change(this.stored(storage));
      if (all.length === 0) storage.removeItem(this.key);
      else storage.setItem(this.key, JSON.stringify(all));
    }
  }

  private set(place: string, progress: Progress | undefined): void {
    const places = new Map(this.places);
    if (progress === undefined) places.delete(place);
    else places.set(place, progress);
    this.places = places;
    for (const changed of this.watchers) changed();
  }
}
