import assert from "node:assert/strict";
import * as kit from "@solana/kit";
import { FailedTransactionMetadata, LiteSVM } from "litesvm";
import { COMPUTE_BUDGET_PROGRAM_ID } from "./hyperlane.ts";

/** The largest transaction that Solana's network carries, in bytes. */
const PACKET = 1232;

export const u32 = (value: number) => kit.getU32Encoder().encode(value);
export const bytes = (...parts: Iterable<number>[]) => Uint8Array.from(parts.flatMap((part) => [...part]));

/** Solana's runtime, without a network. */
export class Runtime {
  private readonly svm = new LiteSVM();
  private keys = 0;

  newKey(): Promise<kit.KeyPairSigner> {
    return kit.createKeyPairSignerFromPrivateKeyBytes(new Uint8Array(32).fill(++this.keys));
  }

  fund(address: kit.Address): void {
    this.svm.airdrop(address, kit.lamports(10n ** 11n));
  }

  async load(program: Uint8Array): Promise<kit.Address> {
    const { address } = await this.newKey();
    this.svm.addProgram(address, program);
    return address;
  }

  data(address: kit.Address): Buffer {
    const account = this.svm.getAccount(address);
    assert(account.exists, `${address} does not exist`);
    return Buffer.from(account.data);
  }

  async run(payer: kit.KeyPairSigner, ...instructions: kit.Instruction[]): Promise<void> {
    // Otherwise the runtime, not the mailbox, would reject a replay.
    this.svm.expireBlockhash();
    const lifetime = { blockhash: this.svm.latestBlockhash(), lastValidBlockHeight: 0n };
    const budget = { programAddress: COMPUTE_BUDGET_PROGRAM_ID, data: bytes([2], u32(1_400_000)) };
    const transaction = await kit.pipe(
      kit.createTransactionMessage({ version: "legacy" }),
      (message) => kit.setTransactionMessageFeePayerSigner(payer, message),
      (message) => kit.setTransactionMessageLifetimeUsingBlockhash(lifetime, message),
      (message) => kit.appendTransactionMessageInstructions([budget, ...instructions], message),
      (message) => kit.signTransactionMessageWithSigners(message),
    );
    const size = kit.getTransactionSize(transaction);
    assert(size <= PACKET, `the transaction has ${size} bytes`);
    const result = this.svm.sendTransaction(transaction);
    if (result instanceof FailedTransactionMetadata) throw new Error(result.meta().logs().join("\n"));
  }
}
