// Stands in for Hyperlane's validators and relayer on local chains.

import { formatUnits } from "mars-sdk";
import { sentMessages } from "mars-sdk/hyperlane";
import { type Hex, keccak256, pad } from "viem";
import { treeAbi } from "../abi.ts";
import { deliver, type End, type Transfer } from "../deliver.ts";
import { reasonOf } from "../errors.ts";
import { prefixed } from "../hex.ts";
import { transactionsWith } from "../mars-search.ts";
import { hexOf, ofMailbox } from "../solana/addresses.ts";
import { messagesIn } from "../solana/end.ts";
import type { LocalEvm } from "./local-evm.ts";
import type { LocalMars } from "./local-mars.ts";
import type { LocalSolana } from "./local-solana.ts";
import type { LocalRoute, SolanaRoute } from "./routes.ts";
import { rootOf } from "./validators.ts";

/** Time between attempts at one transfer, in milliseconds. */
const RETRY = 5_000;

/** A message in a tree, with its transaction and block. */
type Insertion = { id: Hex; hash: string; height: bigint };

type Source = {
  chain: LocalMars | LocalEvm | LocalSolana;
  tree: Hex;
  ways: { from: End; to: End }[];
  signed: Insertion[];
  after(height: bigint): Promise<Insertion[]>;
};

export class Agents {
  private readonly sources: Source[];
  private readonly waiting = new Map<string, { transfer: Transfer; due: number; state?: string }>();

  constructor(mars: LocalMars, routes: (LocalRoute | SolanaRoute)[]) {
    this.sources = routes.map((route) => ({
      ...treeOf(route),
      ways: [{ from: route.remote, to: route.home }],
      signed: [],
    }));
    this.sources.push({
      chain: mars,
      tree: mars.contract,
      ways: routes.map(({ home, remote }) => ({ from: home, to: remote })),
      signed: [],
      after: (height) => insertionsOnMars(mars, height),
    });
  }

  /** Publishes a checkpoint for every new message on every chain. */
  async sign(): Promise<void> {
    for (const { chain, tree, ways, signed, after } of this.sources) {
      for (const insertion of await after(signed.at(-1)?.height ?? 0n)) {
        const index = signed.push(insertion) - 1;
        const root = rootOf(signed.map(({ id }) => id));
        await chain.validators.publish({ domain: chain.domain, tree, index, id: insertion.id, root });
        for (const way of ways) {
          for (const dispatch of (await way.from.dispatchesIn(insertion.hash)) ?? []) {
            this.waiting.set(dispatch.message.id, { transfer: { ...dispatch, ...way }, due: 0 });
          }
        }
      }
    }
  }

  /** Tries to deliver the signed transfers, and reports each change of state. */
  async relay(report: (line: string) => void): Promise<void> {
    for (const [id, { transfer, due, state: before }] of this.waiting) {
      if (Date.now() < due) continue;
      const state = await deliver(transfer, { allowFiles: true }).then(
        (payment) => (payment?.unpaid ? "paying in installments" : "delivered"),
        (error) => `waiting: ${reasonOf(error)}`,
      );
      if (state === "delivered") this.waiting.delete(id);
      else this.waiting.set(id, { transfer, due: Date.now() + RETRY, state });
      const { message, from, to } = transfer;
      if (state !== before)
        report(`${formatUnits(message.amount, 6)} USDM from ${from.name} to ${to.name}: ${state}`);
    }
  }
}

function treeOf(route: LocalRoute | SolanaRoute): Pick<Source, "chain" | "tree" | "after"> {
  if ("evm" in route) {
    const chain = route.evm;
    return { chain, tree: pad(chain.core.merkleTreeHook), after: (height) => insertionsOnEvm(chain, height) };
  }
  const chain = route.solana;
  return { chain, tree: hexOf(chain.core.mailbox), after: (slot) => insertionsOnSolana(chain, slot) };
}

async function insertionsOnSolana({ client, core }: LocalSolana, after: bigint): Promise<Insertion[]> {
  const newestFirst = await client.getSignaturesForAddress(await ofMailbox.outbox(core.mailbox)).send();
  const insertions: Insertion[] = [];
  for (const { signature, slot } of newestFirst.filter(({ slot }) => slot > after).reverse()) {
    for (const message of (await messagesIn(client, core.mailbox, signature)) ?? [])
      insertions.push({ id: keccak256(prefixed(message)), hash: signature, height: slot });
  }
  return insertions;
}

async function insertionsOnEvm({ client, core }: LocalEvm, after: bigint): Promise<Insertion[]> {
  // A node rejects a range that starts beyond its last block.
  const logs = await client.getContractEvents({
    address: core.merkleTreeHook,
    abi: treeAbi,
    fromBlock: after,
    strict: true,
  });
  return logs
    .filter(({ blockNumber }) => blockNumber > after)
    .map(({ args, transactionHash, blockNumber }) => ({
      id: args.id,
      hash: transactionHash,
      height: blockNumber,
    }));
}

async function insertionsOnMars({ client }: LocalMars, after: bigint): Promise<Insertion[]> {
  const found = await transactionsWith(client, "mailbox_dispatch", after);
  return found.flatMap(({ hash, height, tx_result }) =>
    sentMessages(client.network, tx_result.events).map(({ id }) => ({
      id: prefixed(id),
      hash: prefixed(hash),
      height: BigInt(height),
    })),
  );
}
