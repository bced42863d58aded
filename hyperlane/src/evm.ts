// Connects and sends to an EVM chain.

import type { EvmTransaction } from "mars-sdk/hyperlane";
import {
  type Address,
  createPublicClient,
  type Hex,
  http,
  keccak256,
  type LocalAccount,
  type PublicClient,
  type TransactionReceipt,
} from "viem";
import { Failure, reasonOf } from "./errors.ts";

export type EvmCall = { to: Address; data: Hex; value?: bigint };

export type TransactOptions = {
  /** Called before signing, with the most that gas can cost, in wei. Throw to send nothing. */
  onPlanned?(maxFee: bigint): Promise<void>;
  /** Called before the broadcast. */
  onSigned?(hash: Hex): void;
};

/** Converts a transaction from the form that wallets take. */
export const callOf = ({ to, data, value }: EvmTransaction) => ({ to, data, value: BigInt(value) });

export function connectEvm(rpc: string): PublicClient {
  if (!/^https?:$/.test(URL.parse(rpc)?.protocol ?? "")) {
    throw new Failure("input", "The node's address must be a URL that starts with https:// or http://.");
  }
  // With `ccipRead`, a contract could make the client fetch any URL.
  return createPublicClient({ transport: http(rpc), pollingInterval: 500, ccipRead: false });
}

/** Signs a call and waits for its block. After the failure `outcome_unknown`, it may still go through. */
export async function transact(
  client: PublicClient,
  account: LocalAccount,
  call: EvmCall,
  options: TransactOptions = {},
): Promise<TransactionReceipt> {
  const [chainId, nonce, estimate, fees] = await Promise.all([
    client.getChainId(),
    client.getTransactionCount({ address: account.address, blockTag: "pending" }),
    client.estimateGas({ account: account.address, ...call }),
    client.estimateFeesPerGas(),
  ]);
  // Other people's messages change what an insertion into the mailbox's tree costs.
  const gas = (estimate * 3n) / 2n;
  const maxFee = gas * fees.maxFeePerGas;
  const [balance, needed] = [await client.getBalance(account), maxFee + (call.value ?? 0n)];
  if (balance < needed) {
    throw new Failure("not_sent", `${account.address} has ${balance} wei, and needs ${needed} for fees.`);
  }
  await options.onPlanned?.(maxFee);

  const serializedTransaction = await account.signTransaction({ ...call, ...fees, chainId, nonce, gas });
  const hash = keccak256(serializedTransaction);
  options.onSigned?.(hash);
  const receipt = await client
    .sendRawTransaction({ serializedTransaction })
    .then(() => client.waitForTransactionReceipt({ hash, checkReplacement: false }))
    .catch((error) => {
      throw new Failure(
        "outcome_unknown",
        `${hash} may still go through, so look it up before you try again. ${reasonOf(error)}`,
      );
    });
  if (receipt.status !== "success")
    throw new Failure("reverted", `${hash} failed in block ${receipt.blockNumber}.`);
  return receipt;
}
