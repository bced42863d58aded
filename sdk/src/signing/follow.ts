// Tracks a signed transaction to its outcome. A node error never counts as a failed transaction.

import { sha256 } from "@cosmjs/crypto";
import { type Coin, decodeTxRaw } from "@cosmjs/proto-signing";
import { AuthInfo, TxBody, TxRaw } from "cosmjs-types/cosmos/tx/v1beta1/tx";

import { latestBlock, runQuery } from "../node.js";
import type { Rpc } from "../rpc.js";
import { sleep } from "../sleep.js";
import { type Event, type Transaction, type TxResult, usedItsSequence } from "../transaction.js";
import { fromBase64, fromHex, toBase64, toHex } from "../wire.js";
import { NotSent, OutcomeUnknown, TransactionFailed } from "./errors.js";
import { accountOf } from "./simulate.js";

/** A signed transaction. It is plain JSON: store it, and `follow` can continue after a restart. */
export type Pending = {
  hash: string;
  /** The signed bytes, in base64. */
  tx: string;
  sender: string;
  sequence: number;
  /** A block that is older than the transaction. */
  after: number;
  /** It is broadcast again only until this time of the local clock, in milliseconds. */
  until: number;
  /** The hashes of its versions with lower fees, oldest first. Any of them can still be included instead. */
  replaces?: string[];
};

export type Included = {
  hash: string;
  height: number;
  events: Event[];
  /** The fee that was paid, in base units. A wallet or a raise can make it differ from the planned one. */
  fee: Coin[];
};
type Outcome = Transaction | "replaced" | "expired";
export type Checked = { code?: number; codespace?: string; log?: string };

/** In milliseconds: the max polling interval, the interval after the deadline, and the rebroadcast interval. */
const POLL = 1_000;
const LATE_POLL = 15_000;
const RESEND = 5_000;
const NO_FUNDS = 5;
const EXPIRED = 30;
const WRONG_SEQUENCE = 32;
/**
 * No funds for the fee, already in the mempool, a full mempool, expiry, a wrong sequence. A second copy can meet
 * these after the first has succeeded, if a proxy sends the transaction twice.
 */
const INCONCLUSIVE = [NO_FUNDS, 19, 20, EXPIRED, WRONG_SEQUENCE];

export const hashOf = (tx: string): string => toHex(sha256(fromBase64(tx))).toUpperCase();

const bodyOf = (tx: string): string => toBase64(TxRaw.decode(fromBase64(tx)).bodyBytes);
export const haveSameBody = (one: string, other: string): boolean => bodyOf(one) === bodyOf(other);

/** Whether two transactions have the same messages and memo, whenever they expire. */
function doTheSame(one: string, other: string): boolean {
  const purpose = (tx: string) => {
    const { messages, memo } = decodeTxRaw(fromBase64(tx)).body;
    return toBase64(TxBody.encode(TxBody.fromPartial({ messages, memo })).finish());
  };
  return purpose(one) === purpose(other);
}

/** The last block that can include a transaction. Those of releases before 0.18.0 have none. */
const lastBlockOf = (tx: string): number =>
  Number(decodeTxRaw(fromBase64(tx)).body.timeoutHeight) || Infinity;

export const broadcast = (rpc: Rpc, { tx }: Pending): Promise<Checked | undefined> =>
  rpc.call<Checked>("broadcast_tx_sync", { tx }).catch(() => undefined);

export const isSequenceUsed = async (rpc: Rpc, { sender, sequence }: Pending): Promise<boolean> =>
  (await runQuery(rpc, accountOf(sender))).value.sequence > sequence;

export const isCrowded = (log = ""): boolean => log.includes("the mempool is crowded");

/**
 * The first broadcast, the only one whose rejection is final. False if the node did not confirm that it has the
 * transaction. A caller that `mayRaise` the fee goes on after a crowded mempool has refused it.
 */
export async function submit(rpc: Rpc, pending: Pending, mayRaise: boolean): Promise<boolean> {
  const { code, codespace, log } = (await broadcast(rpc, pending)) ?? {};
  if (mayRaise && isCrowded(log)) return false;
  if (!code || (codespace === "sdk" && INCONCLUSIVE.includes(code))) return code === 0;
  // The fee is checked before the sequence, so a second copy can also fail because the gas price has risen.
  if (await isSequenceUsed(rpc, pending).catch(() => true)) return false;
  throw new NotSent("rejected", log || `The node rejected the transaction with code ${code}.`);
}

/**
 * Waits for a transaction's block, and broadcasts the same bytes again meanwhile, which cannot pay twice. Fails with
 * `TransactionFailed`, with `NotSent` if it expired or was replaced, or with `OutcomeUnknown` on `signal`.
 * A refusal without a fee settles nothing, because anybody can send the bytes again once its cause is gone.
 * The result can have a hash from `replaces`. Any other version ends in `OutcomeUnknown`, with its `lookalike`.
 *
 * @example
 * ```ts
 * import { follow, type Pending } from "mars-sdk/signing";
 *
 * declare const pending: Pending; // saved by `onSigned`, or taken from `OutcomeUnknown`
 *
 * const { hash, height } = await follow(mars.rpc, pending);
 * ```
 */
export const follow = (rpc: Rpc, pending: Pending, signal?: AbortSignal): Promise<Included> =>
  track(rpc, () => pending, signal);

/** Follows a transaction whose `latest` version can change. Runs `meanwhile` after each unsuccessful look. */
export async function track(
  rpc: Rpc,
  latest: () => Pending,
  signal?: AbortSignal,
  meanwhile?: () => Promise<void>,
  resend = (pending: Pending) => broadcast(rpc, pending),
): Promise<Included> {
  const search = new Search(rpc, latest);
  let resendAt = Date.now() + RESEND;
  let refusal: string | undefined;
  for (let wait = 50; ; wait *= 1.5) {
    let obstacle = "";
    const found = await search.look().catch((error: Error) => {
      obstacle = ` The node could not tell: ${error.message}`;
    });
    if (found === "replaced") throw new NotSent(found, "Another transaction of this account took its place.");
    if (found === "expired")
      throw new NotSent(found, `The transaction expired after block ${lastBlockOf(latest().tx)}.`);
    if (found?.tx_result.code) throw new TransactionFailed(found.hash, found.tx_result.log);
    if (found) {
      const { hash, tx, replaces = [] } = latest();
      if (![hash, ...replaces].includes(found.hash)) throw new OutcomeUnknown(latest(), found.hash);
      const fee = decodeTxRaw(fromBase64(found.tx ?? tx)).authInfo.fee?.amount ?? [];
      return { hash: found.hash, height: Number(found.height), events: found.tx_result.events ?? [], fee };
    }
    if (signal?.aborted)
      throw new OutcomeUnknown(
        latest(),
        undefined,
        prospects(latest(), search.refusal ?? refusal) + obstacle,
      );
    await meanwhile?.();
    const pending = latest();
    const late = Date.now() > pending.until;
    if (!late && Date.now() >= resendAt) {
      const checked = await resend(pending);
      if (checked) refusal = checked.code ? checked.log : undefined;
      resendAt = Date.now() + RESEND;
    }
    await sleep(Math.min(wait, late ? LATE_POLL : POLL));
  }
}

function prospects({ tx }: Pending, refusal: string | undefined): string {
  const last = lastBlockOf(tx);
  const end = last === Infinity ? "its sequence is used" : `block ${last}`;
  return `${refusal ? `A node refused a copy of it (${refusal}). ` : ""}It stays valid until ${end}.`;
}

/** Max blocks to read per poll. */
const BLOCKS = 20;

/** The key and the sequence of each signer. Blocks can also hold bytes that are not a transaction. */
function signersOf(tx: string): string[] {
  try {
    const { signerInfos } = AuthInfo.decode(TxRaw.decode(fromBase64(tx)).authInfoBytes);
    return signerInfos.flatMap(({ publicKey, sequence }) =>
      publicKey ? `${toBase64(publicKey.value)} ${sequence}` : [],
    );
  } catch {
    return [];
  }
}

/**
 * Queries the index, and scans blocks if the sequence was used but the index has no entry. Nodes misreport
 * heights, so absence proves nothing until the transaction has expired, or another has used its sequence.
 */
class Search {
  /** Why a block has listed the transaction as failed without a fee. */
  refusal: string | undefined;
  private readonly rpc: Rpc;
  private readonly latest: () => Pending;
  private sequenceUsed = false;
  /** The next block to read. */
  private height: number;

  constructor(rpc: Rpc, latest: () => Pending) {
    this.rpc = rpc;
    this.latest = latest;
    this.height = latest().after;
  }

  async look(): Promise<Outcome | undefined> {
    const { hash: newest, replaces = [] } = this.latest();
    for (const hash of [newest, ...(this.sequenceUsed ? replaces : [])]) {
      const params = { hash: toBase64(fromHex(hash)), prove: false };
      // Some proxies block the method, so even without a response the blocks are worth a try.
      const indexed = await this.rpc.call<Transaction>("tx", params).catch(() => undefined);
      if (!indexed?.tx_result) continue;
      if (usedItsSequence(indexed.tx_result)) return { ...indexed, hash };
      this.refusal = indexed.tx_result.log;
    }
    return this.sequenceUsed ? this.readBlocks() : this.readAccount();
  }

  private async readAccount(): Promise<"expired" | undefined> {
    const { sender, sequence, tx } = this.latest();
    const { value, height } = await runQuery(this.rpc, accountOf(sender));
    this.sequenceUsed = value.sequence > sequence;
    const [last, newest] = [lastBlockOf(tx), height || (await latestBlock(this.rpc)).height];
    if (newest <= last) return undefined;
    // A node that lags cannot answer for a given height. Old states may be pruned, so the newest is preferred.
    const proof = await runQuery(this.rpc, accountOf(sender), this.sequenceUsed ? last : newest);
    return proof.value.sequence > sequence ? undefined : "expired";
  }

  private async readBlocks(): Promise<Outcome | undefined> {
    const { tx } = this.latest();
    const [signer = ""] = signersOf(tx);
    for (let read = 0; read < BLOCKS; read++, this.height++) {
      if (signer !== "" && this.height > lastBlockOf(tx)) return "expired";
      const height = String(this.height);
      const { block } = await this.rpc.call<{ block: { data: { txs: string[] | null } } }>("block", {
        height,
      });
      const txs = block.data.txs ?? [];
      const contenders = [...txs.entries()].filter(([, each]) => signersOf(each).includes(signer));
      if (contenders.length === 0) continue;
      const { txs_results } = await this.rpc.call<{ txs_results: TxResult[] }>("block_results", { height });
      for (const [at, each] of contenders) {
        const [hash, tx_result] = [hashOf(each), txs_results[at]];
        if (tx_result === undefined) return undefined;
        if (!usedItsSequence(tx_result)) continue;
        return doTheSame(each, tx) ? { hash, height, tx_result, tx: each } : "replaced";
      }
    }
    return undefined;
  }
}
