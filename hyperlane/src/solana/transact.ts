// Sends a transaction to Solana. It is signed only once, so no retry can run it twice.

import { setTimeout as sleep } from "node:timers/promises";
import * as kit from "@solana/kit";
import {
  getSetComputeUnitLimitInstruction,
  getSetComputeUnitPriceInstruction,
  MAX_COMPUTE_UNIT_LIMIT,
} from "@solana-program/compute-budget";
import { Failure, reasonOf } from "../errors.ts";
import { type SolanaRpc, showSol } from "./rpc.ts";

/** The meanings of error codes, by program. */
type Refusals = Record<string, Record<number, string>>;

export type TransactOptions = {
  /** Called before signing, with the simulated fees and rent, in lamports. Throw to send nothing. */
  onPlanned?(cost: bigint): Promise<void>;
  /** Called before the broadcast. */
  onSigned?(signature: string): void;
  refusals?: Refusals;
  /** Time between looks at the outcome, in milliseconds. Default: 2,000. */
  interval?: number;
};

/** Three minutes. A transaction expires after about one. */
const LOOKS = 90;
/**
 * To refuse repetitions, every node remembers the transactions of its last 300 final blocks. That covers a transaction's
 * 150 valid blocks for 150 more, less a margin. After that it consults an index, which may be incomplete.
 */
const REMEMBERED = 120n;
const MICRO = 1_000_000n;
/** In microlamports per compute unit. It keeps the priority fee within 0.0014 SOL, whatever the node says. */
const MAX_PRICE = MICRO;

/** Signs an instruction and waits until it is final. After the failure `outcome_unknown`, it may have gone through. */
export async function transact(
  rpc: SolanaRpc,
  payer: kit.KeyPairSigner,
  instruction: kit.Instruction,
  options: TransactOptions = {},
): Promise<kit.Signature> {
  const { units, cost } = await simulate(rpc, payer, instruction, options.refusals ?? {});
  const price = await priorityPrice(rpc, instruction);
  await options.onPlanned?.(cost + (BigInt(units) * price + MICRO - 1n) / MICRO);

  // Only now, because a blockhash could expire while the user decides.
  const { value: lifetime } = await rpc.getLatestBlockhash().send();
  const transaction = await kit.signTransactionMessageWithSigners(
    kit.setTransactionMessageLifetimeUsingBlockhash(lifetime, compose(payer, instruction, units, price)),
  );
  const signature = kit.getSignatureFromTransaction(transaction);
  options.onSigned?.(signature);
  const outcome = await broadcast(rpc, transaction, lifetime.lastValidBlockHeight, options.interval ?? 2_000);
  if (outcome === "expired")
    throw new Failure("not_sent", `${signature} expired without entering a block. It is safe to try again.`);
  if (outcome.err)
    throw new Failure("reverted", `${signature} failed in slot ${outcome.slot}: ${describe(outcome.err)}`);
  return signature;
}

const describe = (error: kit.TransactionError) => kit.getSolanaErrorFromTransactionError(error).message;

function compose(
  payer: kit.KeyPairSigner,
  instruction: kit.Instruction,
  units: number,
  microLamports: bigint,
) {
  return kit.appendTransactionMessageInstructions(
    [
      getSetComputeUnitLimitInstruction({ units }),
      getSetComputeUnitPriceInstruction({ microLamports }),
      instruction,
    ],
    kit.setTransactionMessageFeePayerSigner(payer, kit.createTransactionMessage({ version: "legacy" })),
  );
}

/** Simulates without signatures, so that the node cannot send what the user has not yet confirmed. */
async function simulate(
  rpc: SolanaRpc,
  payer: kit.KeyPairSigner,
  instruction: kit.Instruction,
  refusals: Refusals,
) {
  const draft = kit.compileTransaction(compose(payer, instruction, MAX_COMPUTE_UNIT_LIMIT, 0n));
  kit.assertIsTransactionWithinSizeLimit(draft);
  const { value: balance } = await rpc.getBalance(payer.address).send();
  const { value } = await rpc
    .simulateTransaction(kit.getBase64EncodedWireTransaction(draft), {
      encoding: "base64",
      replaceRecentBlockhash: true,
      accounts: { addresses: [payer.address], encoding: "base64" },
    })
    .send();
  if (!value.err) {
    // Other people's messages change what an insertion into the mailbox's tree costs.
    const units = Math.min(Math.ceil(1.5 * Number(value.unitsConsumed ?? Infinity)), MAX_COMPUTE_UNIT_LIMIT);
    return { units, cost: balance - (value.accounts[0]?.lamports ?? 0n) };
  }
  const logs = (value.logs ?? []).join("\n");
  const kind = typeof value.err === "string" ? value.err : Object.keys(value.err).join();
  if (/^(AccountNotFound|InsufficientFundsFor)/.test(kind) || /^Transfer: insufficient lamports/m.test(logs))
    throw new Failure("not_sent", `${payer.address} has ${showSol(balance)}, too little for fees and rent.`);
  // The first program to fail is the cause. Its callers repeat its error.
  const [line, program = "", code] =
    /^Program (\w+) failed: (?:custom program error: (\w+)|\P{C}+)/mu.exec(logs) ?? [];
  throw new Failure("not_sent", refusals[program]?.[Number(code)] ?? line ?? describe(value.err));
}

/** The median of what recent blocks asked for writing to the same accounts. */
async function priorityPrice(rpc: SolanaRpc, { accounts = [] }: kit.Instruction): Promise<bigint> {
  const written = accounts.filter(({ role }) => kit.isWritableRole(role)).map(({ address }) => address);
  const recent = await rpc.getRecentPrioritizationFees(written).send();
  const prices = recent.map(({ prioritizationFee }) => prioritizationFee).sort((a, b) => Number(a - b));
  const median = prices[Math.floor(prices.length / 2)] ?? 0n;
  return median < MAX_PRICE ? median : MAX_PRICE;
}

/** Repeats the broadcast, which nodes may drop, until the transaction is final or can no longer enter a block. */
async function broadcast(
  rpc: SolanaRpc,
  transaction: kit.Transaction,
  lastValidHeight: bigint,
  interval: number,
) {
  const signature = kit.getSignatureFromTransaction(transaction);
  const wire = kit.getBase64EncodedWireTransaction(transaction);
  let [problem, seen, pending] = ["It is not final yet.", false, false];
  const note = (error: unknown) => {
    problem = reasonOf(error);
  };
  for (let look = 0; look < LOOKS; look++, await sleep(interval)) {
    if (!pending)
      await rpc.sendTransaction(wire, { encoding: "base64", skipPreflight: true }).send().catch(note);
    try {
      const final = await rpc.getEpochInfo({ commitment: "finalized" }).send();
      const late = final.blockHeight > lastValidHeight;
      const { context, value } = await rpc
        .getSignatureStatuses([signature], { searchTransactionHistory: late })
        .send();
      if (value[0]?.confirmationStatus === "finalized") return value[0];
      pending = value[0] !== null;
      seen ||= pending;
      // A provider's nodes take turns, and one that lags may not know the transaction yet.
      if (!late || seen || context.slot < final.absoluteSlot) continue;
      // A slot has at most one block.
      const newest = final.blockHeight + context.slot - final.absoluteSlot;
      if (newest <= lastValidHeight + REMEMBERED) return "expired";
      problem = "It has expired, but the node's index may lack it.";
    } catch (error) {
      note(error);
    }
  }
  throw new Failure(
    "outcome_unknown",
    `${signature} may have gone through, so look it up before you try again. ${problem}`,
  );
}
