// What a plan needs to know of the chain, read from one block.

import type { Account } from "@cosmjs/stargate";

import { tokenBalance } from "../balance.js";
import type { Holding } from "../convert.js";
import { type GasPrice, gasPrices } from "../fees.js";
import type { Network } from "../network.js";
import { latestBlock, type Querier, runQuery, timeAfter } from "../node.js";
import { bankBalances } from "../query.js";
import { NodeError, type Rpc } from "../rpc.js";
import { NotSent } from "./errors.js";
import { accountOf } from "./simulate.js";

export type Snapshot = {
  account: Account;
  height: number;
  /** The time of the next block, in Unix seconds. */
  now: number;
  /** The account's bank balances. */
  coins: Map<string, bigint>;
  holdings: Holding[];
  prices: GasPrice[];
  /** Answers further queries from the same block. */
  state: Querier;
};

/** The node's newest block. Moves on to the next node, and throws `NotSent`, if this one runs another chain. */
export async function checkChain(rpc: Rpc, network: Network): Promise<{ time: number }> {
  const { chainId, time } = await latestBlock(rpc);
  if (chainId === network.file.chain_id) return { time };
  rpc.next();
  throw new NotSent("wrong chain", `The node runs ${chainId}, not ${network.file.chain_id}.`);
}

/** Reads the newest block, which must be no older than `since`. */
export async function snapshot(rpc: Rpc, network: Network, sender: string, since: number): Promise<Snapshot> {
  const checked = checkChain(rpc, network);
  const found = accountSince(rpc, sender, since);
  const early = inBlockOf(rpc, found);
  const [{ value: account, height }, now, coins, tokens, prices] = await Promise.all([
    found,
    timeAfter(rpc, network, () => checked),
    early.query(bankBalances(sender, network)),
    tokensOf(early, network, sender),
    gasPrices(early, network),
    checked,
    // Another chain explains any other failure.
  ]).finally(() => checked);
  const holdings = tokens.map((each) => ({ ...each, coins: coins.get(each.denom) ?? 0n }));
  const state: Querier = { query: async (query) => (await runQuery(rpc, query, height)).value };
  return { account, height, now, coins, holdings, prices, state };
}

async function accountSince(rpc: Rpc, sender: string, since: number) {
  const newest = await runQuery(rpc, accountOf(sender)).catch((error) => {
    if (!(error instanceof NodeError && /account .*not found/.test(error.message))) throw error;
    throw new NotSent(
      "no fee",
      `${sender} has never received a coin, so it has no account and cannot pay a fee. From another account, send ` +
        "it a coin, convert some of its tokens with the token's top_up, or call grantFees and name that feeGranter.",
    );
  });
  return newest.height < since ? runQuery(rpc, accountOf(sender), since) : newest;
}

/** Reads from the same block as `first`. That is usually the newest, so asking at once saves a round trip. */
const inBlockOf = (rpc: Rpc, first: Promise<{ height: number }>): Querier => ({
  async query(query) {
    // If both fail, `first` has the better explanation.
    const newest = await runQuery(rpc, query).finally(() => first);
    const { height } = await first;
    return (newest.height === height ? newest : await runQuery(rpc, query, height)).value;
  },
});

const tokensOf = (state: Querier, network: Network, sender: string): Promise<Omit<Holding, "coins">[]> =>
  Promise.all(
    network.assets.flatMap(({ id, coin: denom }) => {
      if (denom === undefined || !("cw20" in id)) return [];
      const paysFees = network.feeCoins.some((fee) => fee.denom === denom);
      return state
        .query(tokenBalance(sender, id.cw20))
        .then((tokens) => ({ token: id.cw20, denom, tokens, paysFees }));
    }),
  );
