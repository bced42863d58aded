// Finds out on the EVM chain what became of a return that this browser asked a wallet to send.

import { type EvmLog, type EvmProvider, type EvmToken, localWord } from "mars-sdk/hyperlane";
import { ask } from "./wallet";

const STAGES = ["asked", "pending", "burned", "reverted", "replaced", "delivered"] as const;

/** It is stored before the wallet opens, because the page may be gone when the wallet answers. */
export type Return = {
  key: string;
  domain: number;
  from: string;
  recipient: string;
  /** In uusdm. */
  amount: string;
  /** The first block that can contain it. */
  since: number;
  stage: (typeof STAGES)[number];
  hash?: string;
  /** The transaction's, which any replacement has too. */
  nonce?: number;
  /** Of the Hyperlane message. A reorganization of the chain can change it. */
  id?: string;
};

export const isReturn = ({ key, from, recipient, amount, since, stage }: Return): boolean =>
  [key, from, recipient].every((text) => typeof text === "string") &&
  /^\d+$/.test(amount) &&
  Number.isInteger(since) &&
  STAGES.includes(stage);

export type EvmChain = { reader: EvmProvider; token: EvmToken };
type Receipt = { status: string; logs: EvmLog[] };

/** Undefined if the node does not know the transaction, or if a smart account had somebody else send it. */
async function nonceOf({ reader }: EvmChain, { from }: Return, hash: string): Promise<number | undefined> {
  const found = await ask<{ from: string; nonce: string } | null>(reader, "eth_getTransactionByHash", hash);
  return found?.from.toLowerCase() === from ? Number(found.nonce) : undefined;
}

/** What a transaction did for this return; undefined until it is in a block. */
async function outcomeOf(
  { reader, token }: EvmChain,
  sent: Return,
  hash: string,
): Promise<Partial<Return> | undefined> {
  const receipt = await ask<Receipt | null>(reader, "eth_getTransactionReceipt", hash);
  if (!receipt) return undefined;
  if (Number(receipt.status) === 0) return { stage: "reverted" };
  const message = (await token.returnsIn(receipt.logs)).find(
    ({ recipient, amount }) => recipient === localWord(sent.recipient) && amount === BigInt(sent.amount),
  );
  return message ? { stage: "burned", hash, id: message.id } : { stage: "replaced" };
}

/** Looks for the same return under another hash. An equal one among `others` keeps its own transaction. */
async function findBurn(
  chain: EvmChain,
  sent: Return,
  others: Return[],
): Promise<Partial<Return> | undefined> {
  const siblings = others.filter(({ from }) => from === sent.from);
  // Nodes reject a range that begins after their newest block.
  if (Number(await ask(chain.reader, "eth_blockNumber")) < sent.since) return undefined;
  for (const hash of await chain.token.burns(sent.from, sent.since)) {
    if (siblings.some((other) => other.hash === hash)) continue;
    const nonce = await nonceOf(chain, sent, hash);
    const isForeign =
      sent.nonce === undefined ? siblings.some((other) => other.nonce === nonce) : sent.nonce !== nonce;
    if (nonce !== undefined && isForeign) continue;
    const outcome = await outcomeOf(chain, sent, hash);
    // The node has the log, but no receipt yet.
    if (outcome === undefined) return {};
    if (outcome.stage === "burned") return outcome;
  }
  return undefined;
}

/** What is new about a return. `others` are this browser's other returns from the same chain. */
export async function trace(chain: EvmChain, sent: Return, others: Return[]): Promise<Partial<Return>> {
  const { hash, from } = sent;
  if (hash === undefined) return (await findBurn(chain, sent, others)) ?? {};
  // Before the receipt, or a transaction that is mined in between would look replaced.
  const used = Number(await ask(chain.reader, "eth_getTransactionCount", from, "latest"));
  const outcome = await outcomeOf(chain, sent, hash);
  if (outcome) return outcome;
  const nonce = sent.nonce ?? (await nonceOf(chain, sent, hash));
  if (nonce === undefined) return (await findBurn(chain, sent, others)) ?? { stage: "pending" };
  if (nonce >= used) return { stage: "pending", nonce };
  return (await findBurn(chain, { ...sent, nonce }, others)) ?? { stage: "replaced", nonce };
}

/**
 * Updates one return. A request that was abandoned in the wallet and then repeated can find the transaction of its
 * repetition, so returns with the same transaction merge.
 */
export const withNews = (all: Return[], key: string, news: Partial<Return>): Return[] =>
  all
    .map((each) => (each.key === key ? { ...each, ...news } : each))
    .filter(
      ({ hash }, at, list) => hash === undefined || list.findIndex((each) => each.hash === hash) === at,
    );
