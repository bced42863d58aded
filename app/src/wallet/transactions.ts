// One tab owns a transaction, by a lock, from Confirm to its outcome. Other tabs show what it stores, and take over if it
// closes or freezes. An owner goes on only while the stored attempt is its own and open, so one that lost its lock, or
// never had one, broadcasts nothing beside another tab's transaction.

import type { AssetAmount, Calls, GasPrice, Network } from "mars-sdk";
import type { BiddingOptions, Included, Pending, Raise, Sender } from "mars-sdk/signing";

import type { Live } from "../chain/live";
import { type Attempt, Attempts, type Outcome, placeOf, slotOf } from "./attempts";
import { contractWallets } from "./contract-wallets";
import type { WalletLink } from "./link";
import { type Library, loadSendingCode } from "./sending-code";
import { inheritLock, type Release, takeLock } from "./tab-lock";

/** The progress of a transaction. */
export type Progress = Stage & Origin;

type Origin = Partial<Pick<Attempt, "id" | "input" | "sums">> & {
  /** It was confirmed before a reload, or in another tab. */
  resumed?: boolean | undefined;
  /** What was confirmed in this tab gave way to it, and was not sent. */
  displacing?: boolean | undefined;
};

type Stage =
  | { stage: "queued" | "checking" }
  | { stage: "signing"; fee: AssetAmount }
  /** Another tab owns it, and has no signature yet. */
  | { stage: "unsigned"; elsewhere: true }
  /**
   * `hashes`: those of its versions, oldest first. `unclear`: no node confirmed that it has the transaction. `late`: its
   * deadline has passed, so only `resend` broadcasts its bytes again. `raise`: the gas price has risen above its fee.
   * `needsReload`: this page cannot follow it.
   */
  | {
      stage: "waiting";
      hashes: string[];
      elsewhere?: true;
      unclear?: boolean;
      late?: boolean;
      resend?: () => Promise<unknown>;
      raise?: Raise;
      needsReload?: boolean;
    }
  | (Outcome & { tx?: string | undefined });

/** Whether the outcome is still open. Until it is known, its place signs nothing new, which could pay twice. */
export const busy = (progress: Progress | undefined) =>
  progress !== undefined && progress.stage !== "done" && progress.stage !== "failed";

export const isElsewhere = (progress: Progress | undefined) =>
  progress !== undefined && "elsewhere" in progress;

export type Confirmed = Pick<Attempt, "input"> & {
  calls: Calls;
  /** The gas prices that were shown. It offers no more, until the user raises the fee. */
  prices?: GasPrice[] | undefined;
  memo?: string | undefined;
  /** The amounts by which the user recognizes it. */
  amounts?: AssetAmount[] | undefined;
};

/**
 * An attempt that this tab owns. `ended` aborts when it no longer does, and `late` also at its deadline. `isCopy`: the
 * store has a later attempt, so this one exists only in this tab.
 */
type Owned = { slot: string; attempt: Attempt; ended: AbortController; late: AbortController; isCopy?: true };

const hashesOf = ({ hash, replaces = [] }: Pending) => [...replaces, hash];
const waiting = (pending: Pending) => ({ stage: "waiting" as const, hashes: hashesOf(pending) });
const isOpen = (attempt: Attempt | undefined) => attempt !== undefined && attempt.outcome === undefined;
const gaveWay = (): Stage => ({ stage: "failed", why: { kind: "other tab" } });

/** Sends each account's transactions in turn. Each place in the app that sends has its own progress, which outlives its tab. */
export class Transactions {
  private readonly network: Network;
  private readonly live: Live;
  private readonly link: WalletLink;
  private readonly attempts: Attempts;
  private readonly owned = new Map<string, Owned>();
  /** The slots whose lock this tab is waiting for. */
  private readonly awaited = new Set<string>();
  /** The IDs of attempts whose tab was gone before it had a signature. */
  private readonly abandoned = new Set<string>();
  private readonly senders = new Map<string, Sender>();
  private readonly origins = new Map<string, Origin>();
  private readonly turns = new Map<string, Promise<unknown>>();
  private steps: ReadonlyMap<string, Progress> = new Map();
  private watchers = new Set<() => void>();

  constructor(network: Network, live: Live, link: WalletLink) {
    this.network = network;
    this.live = live;
    this.link = link;
    this.attempts = new Attempts(network.file.chain_id);
    for (const slot of this.attempts.slots()) {
      const [attempt, copy] = [this.attempts.read(slot), this.attempts.copyOf(slot)];
      // Another tab may have seen the outcome while this one was unloaded.
      if (isOpen(copy) ? copy?.signed || attempt?.signed : isOpen(attempt) && attempt?.signed)
        this.show(slot);
    }
    this.attempts.watch((slot) => busy(this.steps.get(slot)) && this.show(slot));
  }

  watch = (changed: () => void) => {
    this.watchers.add(changed);
    return () => {
      this.watchers.delete(changed);
    };
  };

  /** Reports when another tab learns an outcome. Returns the function that stops it. */
  watchOtherTabs(changed: () => void): () => void {
    return this.attempts.watch((slot) => isOpen(this.attempts.read(slot)) || changed());
  }

  progress = (place: string): Progress | undefined => this.steps.get(this.slotAt(place));

  /** The progress of every account at every place; a new map after each change. */
  all = (): ReadonlyMap<string, Progress> => this.steps;

  /** Shows what other tabs send from this place, until the returned function is called. */
  observe(place: string): () => void {
    const show = (slot: string) => placeOf(slot) === place && !busy(this.steps.get(slot)) && this.show(slot);
    for (const slot of this.attempts.slots())
      if (placeOf(slot) === place && isOpen(this.attempts.read(slot))) show(slot);
    return this.attempts.watch(show);
  }

  clear(place: string): void {
    const step = this.progress(place);
    if (step && !busy(step)) this.set(this.slotAt(place), undefined);
  }

  /** Waits for earlier transactions, has the wallet sign this one, and follows it until it ends or is late. */
  async send(place: string, sender: string, confirmed: Confirmed): Promise<void> {
    const slot = slotOf({ sender, place });
    const last = this.attempts.read(slot);
    // A sleeping tab can miss the event of another.
    if (isOpen(last) && !busy(this.steps.get(slot))) this.show(slot);
    const step = this.steps.get(slot);
    if (step && busy(step))
      return this.set(slot, step, { ...this.origins.get(slot), displacing: step.resumed });

    const { input, amounts = [] } = confirmed;
    const sums = amounts.map(({ amount, asset: { decimals, symbol } }) => ({
      amount: `${amount}`,
      decimals,
      symbol,
    }));
    const id = crypto.getRandomValues(new Uint32Array(2)).join("-");
    const isQueued = [...this.steps].some(
      ([each, other]) => each.startsWith(sender) && busy(other) && !isElsewhere(other),
    );
    this.set(slot, { stage: isQueued ? "queued" : "checking" }, { id, input, sums });
    const release = await takeLock(this.lockOf(slot));
    if (JSON.stringify(this.attempts.read(slot)) !== JSON.stringify(last)) this.show(slot);
    if (this.steps.get(slot)?.id !== id) return release?.();
    if (release === undefined) return this.set(slot, gaveWay());

    const owned = this.own({ id, sender, place, input, sums, time: Date.now() }, release);
    this.attempts.write(owned.attempt);
    const sent = Promise.resolve(this.turns.get(sender)).then(async () => {
      const library = await loadSendingCode();
      if (library === undefined) return this.finish(owned, { stage: "failed", why: { kind: "not loaded" } });
      await this.settle(library, owned, this.sign(library, owned, confirmed), confirmed.calls);
    });
    this.queue(sender, sent);
    await sent;
  }

  /** That of the connected account, or without one, of whoever sent from this place. */
  private slotAt(place: string): string {
    const { wallet } = this.link;
    if (wallet.state === "connected") return slotOf({ sender: wallet.account.address, place });
    return [...this.steps.keys()].findLast((slot) => placeOf(slot) === place) ?? "";
  }

  private lockOf(slot: string): string {
    return `mars.owner.${this.network.file.chain_id} ${slot}`;
  }

  /** The account's next transaction waits for `work`. */
  private queue(address: string, work: Promise<void>): void {
    this.turns.set(address, Promise.allSettled([this.turns.get(address), work]));
  }

  /** Shows the stored attempt, unless this tab owns it and it is still open, or lacks the outcome of an earlier one. */
  private show(slot: string): void {
    const attempt = this.attempts.read(slot);
    const [owned, step] = [this.owned.get(slot), this.steps.get(slot)];
    if (attempt === undefined || owned?.isCopy) return;
    const copy = this.attempts.copyOf(slot);
    if (copy?.signed && isOpen(copy) && copy.id !== attempt.id)
      return void this.followCopy(copy, copy.signed);
    const { id, input, sums, signed, outcome } = attempt;
    const isShown = step?.id === id;
    if (isShown && (outcome ? !busy(step) : owned)) return;
    owned?.ended.abort();
    this.attempts.copy(attempt);
    const isUnsent = busy(step) && !step?.resumed && step?.stage !== "waiting";
    const origin = isShown
      ? this.origins.get(slot)
      : { id, input, sums, resumed: true, displacing: isUnsent };
    if (!signed && (outcome || this.abandoned.has(id))) {
      if (busy(step)) this.set(slot, origin?.displacing ? gaveWay() : undefined, {});
    } else if (outcome) {
      this.set(slot, { ...outcome, tx: signed?.tx }, origin);
      this.live.refresh();
    } else {
      this.set(slot, { ...(signed ? waiting(signed) : { stage: "unsigned" }), elsewhere: true }, origin);
      void this.takeOver(slot);
    }
  }

  /** Asks the chain for an outcome that was overwritten before this tab read it. It broadcasts and shares nothing. */
  private async followCopy(copy: Attempt, signed: Pending): Promise<void> {
    const { id, input, sums } = copy;
    const slot = slotOf(copy);
    this.owned.get(slot)?.ended.abort();
    const owned = this.own(copy, () => {});
    owned.isCopy = true;
    const isShown = this.steps.get(slot)?.id === id;
    this.set(slot, waiting(signed), isShown ? this.origins.get(slot) : { id, input, sums, resumed: true });
    const library = await loadSendingCode();
    if (library === undefined) return this.set(slot, { ...waiting(signed), needsReload: true });
    await this.settle(library, owned, library.follow(this.live.rpc, { ...signed, until: 0 }), []);
  }

  /** Once the owner is gone, follows what it has signed, or else frees the place. */
  private async takeOver(slot: string): Promise<void> {
    if (this.awaited.has(slot)) return;
    this.awaited.add(slot);
    const isWanted = () => isElsewhere(this.steps.get(slot));
    const release = await inheritLock(this.lockOf(slot), isWanted);
    this.awaited.delete(slot);
    if (release === undefined || !isWanted()) return release?.();
    const attempt = this.attempts.read(slot);
    if (attempt && isOpen(attempt) && attempt.id === this.steps.get(slot)?.id) {
      if (attempt.signed)
        return this.queue(attempt.sender, this.resume(this.own(attempt, release), attempt.signed));
      // Not stored, because a write could overtake the last one of the owner.
      this.abandoned.add(attempt.id);
    }
    release();
    this.show(slot);
  }

  private own(attempt: Attempt, release: Release): Owned {
    const owned = {
      slot: slotOf(attempt),
      attempt,
      ended: new AbortController(),
      late: new AbortController(),
    };
    this.owned.set(owned.slot, owned);
    owned.ended.signal.addEventListener("abort", () => {
      this.owned.delete(owned.slot);
      owned.late.abort();
      release();
    });
    return owned;
  }

  /** Whether no other tab has ended or replaced the attempt. */
  private stillOwns({ slot, ended }: Owned): boolean {
    if (!ended.signal.aborted) this.show(slot);
    return !ended.signal.aborted;
  }

  /** Shows a stage of an attempt, or throws to stop one that this tab no longer owns. */
  private advance(owned: Owned, stage: Stage): void {
    if (!this.stillOwns(owned)) throw new Error("Another tab has taken over.");
    this.set(owned.slot, stage);
  }

  private async sign({ Sender, extraGas }: Library, owned: Owned, confirmed: Confirmed): Promise<Included> {
    const address = owned.attempt.sender;
    this.advance(owned, { stage: "checking" });
    const signer = await this.link.signer(address);
    const sender =
      this.senders.get(address) ?? new Sender({ network: this.network, rpc: this.live.rpc }, signer, address);
    sender.signer = signer;
    this.senders.set(address, sender);
    return sender.send(confirmed.calls, {
      onQueued: () => this.advance(owned, { stage: "queued" }),
      onPlanned: ({ fee }) => this.advance(owned, { stage: "signing", fee }),
      onUnclear: (pending) => this.advance(owned, { ...waiting(pending), unclear: true }),
      maxGasPrices: confirmed.prices,
      extraGas,
      wallets: contractWallets,
      memo: confirmed.memo ?? "",
      ...this.bidding(owned),
    });
  }

  private bidding(owned: Owned): BiddingOptions {
    return {
      signal: owned.late.signal,
      onSigned: (signed) => {
        this.awaitBlock(owned, signed);
        owned.attempt = { ...owned.attempt, signed };
        this.attempts.write(owned.attempt);
      },
      onOutbid: (raise) => {
        const shown = this.steps.get(owned.slot);
        if (shown?.stage === "waiting") this.advance(owned, { ...shown, raise });
      },
    };
  }

  private awaitBlock(owned: Owned, pending: Pending): void {
    this.advance(owned, waiting(pending));
    setTimeout(() => owned.late.abort(), Math.max(0, pending.until - Date.now()));
  }

  private async resume(owned: Owned, pending: Pending): Promise<void> {
    this.awaitBlock(owned, pending);
    const library = await loadSendingCode();
    if (!this.stillOwns(owned)) return;
    if (library === undefined) {
      owned.ended.abort();
      return this.set(owned.slot, { ...waiting(pending), needsReload: true });
    }
    const chain = { network: this.network, rpc: this.live.rpc };
    const signer = () => this.link.signer(pending.sender);
    await this.settle(library, owned, library.followBidding(chain, pending, signer, this.bidding(owned)), []);
  }

  /** Shows an outcome. While it is unknown, the search goes on, and other places get their turn. */
  private async settle(
    library: Library,
    owned: Owned,
    result: Promise<Included>,
    calls: Calls,
  ): Promise<void> {
    const { rpc } = this.live;
    try {
      const { hash, height, events } = await result;
      const signed = (owned.isCopy ? owned.attempt : this.attempts.read(owned.slot))?.signed;
      const lookalike = signed !== undefined && !hashesOf(signed).includes(hash);
      this.finish(owned, { stage: "done", hash, height, events, lookalike });
    } catch (error) {
      if (!(error instanceof library.OutcomeUnknown)) {
        const why = library.failure(library.withWayOut(error), library.calledContract(this.network, calls));
        const inBlock = error instanceof library.TransactionFailed && { hash: error.hash };
        return this.finish(owned, { stage: "failed", why, ...inBlock });
      }
      if (!this.stillOwns(owned)) return;
      const { pending, lookalike } = error;
      const resend = async () => {
        if (!this.stillOwns(owned)) return;
        const { code, log } = await rpc.call<{ code: number; log: string }>("broadcast_tx_sync", {
          tx: pending.tx,
        });
        if (code) throw new Error(log);
      };
      if (!lookalike) this.set(owned.slot, { ...waiting(pending), unclear: true, late: true, resend });
      // Only `resend` broadcasts it from now on.
      const versions = { ...pending, replaces: (pending.replaces ?? []).concat(lookalike ?? []), until: 0 };
      void this.settle(library, owned, library.follow(rpc, versions, owned.ended.signal), calls);
    }
  }

  private finish(owned: Owned, outcome: Outcome): void {
    if (!this.stillOwns(owned)) return;
    if (owned.isCopy) this.attempts.copy({ ...owned.attempt, outcome });
    else this.attempts.write({ ...owned.attempt, outcome });
    owned.ended.abort();
    this.set(owned.slot, { ...outcome, tx: owned.attempt.signed?.tx });
    this.live.refresh();
  }

  private set(slot: string, stage: Stage | undefined, origin = this.origins.get(slot) ?? {}): void {
    const steps = new Map(this.steps);
    this.origins.set(slot, origin);
    if (stage === undefined) steps.delete(slot);
    else steps.set(slot, { ...stage, ...origin });
    this.steps = steps;
    for (const changed of this.watchers) changed();
  }
}
