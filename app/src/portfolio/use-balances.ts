// What an account can spend, here and on the chains that issue this one's coins.

import { type AssetAmount, balance, mapQuery } from "mars-sdk";
import { mapAnswer, together } from "../features/figures/answer";
import { tradesRemotely } from "../money/located";
import { type Answered, useAccount, useAnswers, useApp, useLoad } from "../state/hooks";
import { useReach } from "../state/use-reach";
import type { RemoteBalances } from "./read-remote";

/** In milliseconds. */
const REMOTE_EVERY = 10_000;

/** The balances on this chain that are above zero. */
export function useBalances(address: string | undefined): Answered<AssetAmount[]> {
  const { assets } = useApp().network;
  const answers = useAnswers(
    address ? assets.map((asset) => mapQuery(balance(address, asset), (amount) => ({ asset, amount }))) : [],
  );
  return mapAnswer(together(...answers), (all) => all.filter(({ amount }) => amount > 0n));
}

/** `complete`: no chain is missing from `amounts`. */
export function useRemoteBalances(): {
  chains: Answered<RemoteBalances[]>;
  amounts: AssetAmount[];
  complete: boolean;
} {
  const app = useApp();
  const account = useAccount();
  const offered = tradesRemotely(app.network);
  const reach = useReach(offered);
  const foreign = reach.value?.spendable;
  const loaded = useLoad(
    ["remote", account?.address, foreign?.map(({ key }) => key)],
    account && foreign && (async () => (await import("./read-remote")).readRemote(app, account, foreign)),
    { every: REMOTE_EVERY },
  );
  const chains: Answered<RemoteBalances[]> = offered
    ? foreign
      ? loaded
      : mapAnswer(reach, () => [])
    : { value: [] };
  return {
    chains,
    amounts: chains.value?.flatMap(({ amounts }) => amounts) ?? [],
    complete: chains.value?.every(({ gap }) => gap === undefined) ?? false,
  };
}
