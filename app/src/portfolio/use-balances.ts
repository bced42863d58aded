// What an account can spend, here and on the chains that issue this one's coins.

import { type AssetAmount, balance, mapQuery } from "mars-sdk";
import { mapAnswer, together } from "../features/figures/answer";
import { tradesAbroad } from "../money/located";
import { type Answered, useAccount, useAnswers, useApp, useLoad } from "../state/hooks";
import { useReach } from "../state/use-reach";
import type { Abroad } from "./read-abroad";

/** In milliseconds. */
const ABROAD_EVERY = 10_000;

/** The balances on this chain that are above zero. */
export function useBalances(address: string | undefined): Answered<AssetAmount[]> {
  const { assets } = useApp().network;
  const answers = useAnswers(
    address ? assets.map((asset) => mapQuery(balance(address, asset), (amount) => ({ asset, amount }))) : [],
  );
  return mapAnswer(together(...answers), (all) => all.filter(({ amount }) => amount > 0n));
}

/** `complete`: no chain is missing from `amounts`. */
export function useAbroad(): { chains: Answered<Abroad[]>; amounts: AssetAmount[]; complete: boolean } {
  const app = useApp();
  const account = useAccount();
  const offered = tradesAbroad(app.network);
  const reach = useReach(offered);
  const foreign = reach.value?.spendable;
  const loaded = useLoad(
    ["abroad", account?.address, foreign?.map(({ key }) => key)],
    account && foreign && (async () => (await import("./read-abroad")).readAbroad(app, account, foreign)),
    { every: ABROAD_EVERY },
  );
  const chains: Answered<Abroad[]> = offered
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
