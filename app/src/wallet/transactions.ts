import type { AssetAmount, Calls, Event, GasPrice, Network } from "mars-sdk";
import type { BiddingOptions, Included, Pending, Raise, Sender } from "mars-sdk/signing";

import type { Live } from "../chain/live";
import type { Store } from "../state/storage";
import { deviceStore, tabStore, watchStorage } from "../state/storage";
import { contractWallets } from "./contract-wallets";
import type { Failure } from "./failure";
import type { WalletLink } from "./link";
import { type Library, loadSendingCode } from "./sending-code";

/** `input`: identifies what its form held. `resumed`: it was signed before a reload, or in another tab. */
type Origin = { input?: string | undefined; resumed?: boolean };

/** The progress of a transaction. */
export type Progress = Stage & Origin;

type Stage =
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

type Stored = Pending & { place: string; input?: string | undefined };

/** Another tab's transaction. It is open while it is in the shared list, and `closed` aborts when it leaves. */
type Adopted = { isOpen: () => boolean; closed: AbortSignal };

/** Each account has its own progress at a place. */
const slotOf = (sender: string, place: string) => `${sender} ${place}`;
const placeOf = (slot: string) => slot.slice(slot.indexOf(" ") + 1);

const hashesOf = ({ hash, replaces = [] }: Pending) => [...replaces, hash];
/** A transaction keeps the identity of its first version when its fee is raised. */
const idOf = (pending: Pending) => hashesOf(pending)[0];
const waiting = (pending: Pending) => ({ stage: "waiting" as const, hashes: hashesOf(pending) });

/** How long after its deadline a new visit still looks for a transaction, in milliseconds. */
const REMEMBERED = 86_400_000;
/** How long a tab still looks for a transaction that another has closed, in milliseconds. Its node may lag. */
const LAST_LOOK = 1_500;
/** How many of the latest transactions that reached a block are noted for other tabs. */
const NOTED = 20;

/**
 * The shared list outlives a closed tab. A tab also keeps its own, because another tab may see the outcome and clear
 * the shared one while this one is unloaded.
 */
const storages = (): Store[] => [deviceStore, tabStore];

/** Sends each account's transactions in turn. Each place in the app that sends has its own progress, which outlives its tab. */
export class Transactions {
  private readonly network: Network;
  private readonly live: Live;
  private readonly link: WalletLink;
  /** Where the browser keeps the transactions that are on their way. */
  private readonly key: string;
  private readonly includedKey: string;
  private readonly senders = new Map<string, Sender>();
  /** The bytes that each slot has signed last, for its receipt. */
  private readonly signed = new Map<string, string>();
  private readonly origins = new Map<string, Origin>();
  private readonly turns = new Map<string, Promise<unknown>>();
  private slots: ReadonlyMap<string, Progress> = new Map();
  private watchers = new Set<() => void>();

  constructor(network: Network, live: Live, link: WalletLink) {
    this.network = network;
    this.live = live;
    this.link = link;
    this.key = `mars.pending.${network.file.chain_id}`;
    this.includedKey = `mars.included.${network.file.chain_id}`;
    const stored = storages().flatMap((storage) => this.stored(storage));
    stored.sort((a, b) => hashesOf(a).length - hashesOf(b).length);
    const latest = new Map(stored.map((pending) => [idOf(pending), pending]));
    const own = this.stored(tabStore).map(idOf);
    for (const [id, pending] of latest)
      this.queue(pending.sender, own.includes(id) ? this.resume(pending) : this.accompany(pending));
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

  progress = (place: string): Progress | undefined => this.slots.get(this.slotAt(place));

  /** The progress of every account at every place; a new map after each change. */
  all = (): ReadonlyMap<string, Progress> => this.slots;

  /** Follows what other tabs have sent from this place since this one was opened. */
  adopt(place: string): void {
    for (const pending of this.stored(deviceStore).reverse()) {
      if (pending.place === place && !busy(this.slots.get(slotOf(pending.sender, place))))
        this.queue(pending.sender, this.accompany(pending));
    }
  }

  clear(place: string): void {
    const step = this.progress(place);
    if (step && !busy(step)) this.set(this.slotAt(place), undefined);
  }

  /**
   * Waits for earlier transactions, has the wallet sign this one, and follows it until it ends or is late. It offers
   * no higher gas price than was `shown`, until the user raises the fee.
   */
  async send(
    place: string,
    address: string,
    calls: Calls,
    shown?: GasPrice[],
    memo = "",
    input?: string,
  ): Promise<void> {
    const slot = slotOf(address, place);
    // A sleeping tab can miss the event of another.
    this.adopt(place);
    if (busy(this.slots.get(slot))) return;
    const isQueued = [...this.slots].some(([each, step]) => each.startsWith(address) && busy(step));
    this.origins.set(slot, { input });
    this.set(slot, { stage: isQueued ? "queued" : "checking" });
    const sent = Promise.resolve(this.turns.get(address)).then(async () => {
      const library = await loadSendingCode();
      if (library === undefined) return this.set(slot, { stage: "failed", why: { kind: "not loaded" } });
      const outcome = this.sign(library, slot, address, calls, memo, shown);
      await this.settle(library, slot, outcome, calls);
    });
    this.queue(address, sent);
    await sent;
  }

  /** That of the connected account, or without one, of whoever sent from this place. */
  private slotAt(place: string): string {
    const { wallet } = this.link;
    if (wallet.state === "connected") return slotOf(wallet.account.address, place);
    return [...this.slots.keys()].findLast((slot) => placeOf(slot) === place) ?? "";
  }

  /** The account's next transaction waits for `work`. */
  private queue(address: string, work: Promise<void>): void {
    this.turns.set(address, Promise.allSettled([this.turns.get(address), work]));
  }

  private async sign(
    { Sender, extraGas }: Library,
    slot: string,
    address: string,
    calls: Calls,
    memo: string,
    maxGasPrices?: GasPrice[],
  ): Promise<Included> {
    this.set(slot, { stage: "checking" });
    const signer = await this.link.signer(address);
    const sender =
      this.senders.get(address) ?? new Sender({ network: this.network, rpc: this.live.rpc }, signer, address);
    sender.signer = signer;
    this.senders.set(address, sender);
    return sender.send(calls, {
      onQueued: () => this.set(slot, { stage: "queued" }),
      onPlanned: ({ fee }) => this.set(slot, { stage: "signing", fee }),
      onUnclear: (pending) => this.set(slot, { ...waiting(pending), unclear: true }),
      maxGasPrices,
      extraGas,
      wallets: contractWallets,
      memo,
      ...this.bidding(slot),
    });
  }

  private bidding(slot: string, id?: string): BiddingOptions {
    return {
      onSigned: (pending) => {
        id = idOf(pending);
        this.signed.set(slot, pending.tx);
        this.store((all) => [
          ...all.filter((each) => idOf(each) !== id),
          { ...pending, place: placeOf(slot), input: this.origins.get(slot)?.input },
        ]);
        this.set(slot, waiting(pending));
      },
      onOutbid: (raise) => {
        const shown = this.slots.get(slot);
        if (shown?.stage === "waiting" && shown.hashes[0] === id) this.set(slot, { ...shown, raise });
      },
    };
  }

  private isOpen(pending: Pending): boolean {
    return this.stored(deviceStore).some((each) => idOf(each) === idOf(pending));
  }

  /** Follows another tab's transaction, until that tab closes it. */
  private accompany(pending: Stored): Promise<void> {
    const isOpen = () => this.isOpen(pending);
    const closing = new AbortController();
    const stop = watchStorage(() => isOpen() || closing.abort());
    closing.signal.addEventListener("abort", stop);
    return this.resume(pending, { isOpen, closed: closing.signal });
  }

  private async resume(pending: Stored, adopted?: Adopted): Promise<void> {
    const { place, sender, until, tx, input } = pending;
    const slot = slotOf(sender, place);
    this.origins.set(slot, { input, resumed: true });
    this.signed.set(slot, tx);
    this.set(slot, waiting(pending));
    const library = await loadSendingCode();
    if (library === undefined)
      return this.set(slot, { ...waiting(pending), unclear: true, needsReload: true });
    const late = AbortSignal.timeout(Math.max(0, until - Date.now()));
    const stopping = new AbortController();
    for (const signal of [late, adopted?.closed]) signal?.addEventListener("abort", () => stopping.abort());
    // Once any tab has reported it as not sent, nothing may broadcast it. That includes a duplicate of its own tab.
    const isOpen = () => this.isOpen(pending);
    const guarded = {
      ...pending,
      get until() {
        return isOpen() ? until : 0;
      },
    };
    const outcome = library.followBidding(
      { network: this.network, rpc: this.live.rpc },
      guarded,
      () => this.link.signer(sender),
      {
        signal: adopted?.closed.aborted ? adopted.closed : stopping.signal,
        ...this.bidding(slot, idOf(pending)),
      },
    );
    await this.settle(library, slot, outcome, [], adopted);
  }

  /** Shows an outcome. While it is unknown, the search goes on, and other places get their turn. */
  private async settle(
    library: Library,
    slot: string,
    outcome: Promise<Included>,
    calls: Calls,
    adopted?: Adopted,
  ): Promise<void> {
    const { rpc } = this.live;
    let next: Stage;
    try {
      next = { stage: "done", ...(await outcome), tx: this.signed.get(slot) };
    } catch (error) {
      const isClosed = adopted?.isOpen() === false;
      if (error instanceof library.OutcomeUnknown) {
        const { pending, lookalike } = error;
        // A lookalike has done the same in its place, as when another tab has raised the fee.
        const versions = { ...pending, replaces: (pending.replaces ?? []).concat(lookalike ?? []) };
        if (isClosed) return this.lookLast(library, slot, versions);
        const resend = async () => {
          if (adopted?.isOpen() === false) return;
          const { code, log } = await rpc.call<{ code: number; log: string }>("broadcast_tx_sync", {
            tx: pending.tx,
          });
          if (code) throw new Error(log);
        };
        this.set(slot, { ...waiting(pending), unclear: true, late: true, resend });
        // Only `resend` broadcasts it from now on.
        const search = library.follow(rpc, { ...versions, until: 0 }, adopted?.closed);
        return void this.settle(library, slot, search, calls, adopted);
      }
      const inBlock = error instanceof library.TransactionFailed && { hash: error.hash };
      if (isClosed && !inBlock) return this.drop(slot);
      const why = library.failure(library.withWayOut(error), library.calledContract(this.network, calls));
      next = { stage: "failed", why, ...inBlock };
    }
    const shown = this.slots.get(slot);
    this.set(slot, next);
    if (shown?.stage === "waiting") {
      const [id] = shown.hashes;
      if ("hash" in next)
        deviceStore.setItem(this.includedKey, [id, ...this.included()].slice(0, NOTED).join());
      this.store((all) => all.filter((each) => idOf(each) !== id));
    }
    this.live.refresh();
  }

  /** Another tab knows the outcome. Unless a block has the transaction, this one has nothing to report. */
  private async lookLast(library: Library, slot: string, pending: Pending): Promise<void> {
    this.set(slot, waiting(pending));
    // This tab's node may be out of reach, so finding nothing does not outweigh what the other tab has seen.
    const signal = this.included().includes(idOf(pending) ?? "") ? undefined : AbortSignal.timeout(LAST_LOOK);
    const outcome = library.follow(this.live.rpc, { ...pending, until: 0 }, signal);
    const isMissing = await outcome.then(
      () => false,
      (error) => error instanceof library.OutcomeUnknown && error.lookalike === undefined,
    );
    if (isMissing) this.drop(slot);
    else await this.settle(library, slot, outcome, [], { isOpen: () => false, closed: AbortSignal.abort() });
  }

  /** Frees a slot, unless the other tab has tried again meanwhile. */
  private drop(slot: string): void {
    this.set(slot, undefined);
    this.adopt(placeOf(slot));
  }

  private included(): string[] {
    return deviceStore.getItem(this.includedKey)?.split(",") ?? [];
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

  private set(slot: string, progress: Stage | undefined): void {
    const slots = new Map(this.slots);
    if (progress === undefined) slots.delete(slot);
    else slots.set(slot, { ...progress, ...this.origins.get(slot) });
    this.slots = slots;
    for (const changed of this.watchers) changed();
  }
}
