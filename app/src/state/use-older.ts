import {
  foreclosesPausedCollateral,
  lateBonusIgnoresPauses,
  maxMessages,
  type Network,
  needsEqualQuorums,
  olderContracts,
  pausedPoolsTakeDeposits,
  type Querier,
} from "mars-sdk";
import { type Answered, useApp, useLoad } from "./hooks";

/** An upgrade takes weeks. In milliseconds. */
const EVERY = 600_000;

/** The names of the contracts that are too old for this app. */
export function useOlderContracts(): Answered<string[]> {
  const { live, network } = useApp();
  async function read() {
    // Among a page's first queries, one for each contract would delay its first figure.
    await live.identified();
    return (await olderContracts(live, network)).map(({ name }) => name);
  }
  return useLoad(["older contracts"], read, { every: EVERY });
}

/** Whether the deployment is known to be older. The app then promises nothing that rests on today's contracts. */
export const useIsOlder = (): boolean => Boolean(useOlderContracts().value?.length);

/** Undefined until the contract's version is known. */
function useQuestion<T>(name: string, ask: (chain: Querier, network: Network) => Promise<T>): T | undefined {
  const { live, network } = useApp();
  return useLoad([name], () => ask(live, network), { every: EVERY }).value;
}

export const useNeedsEqualQuorums = () => useQuestion("needs equal quorums", needsEqualQuorums);
export const useMaxMessages = () => useQuestion("max messages", maxMessages);
export const usePausedPoolsTakeDeposits = () =>
  useQuestion("paused pools take deposits", pausedPoolsTakeDeposits);
export const useForeclosesPausedCollateral = () =>
  useQuestion("forecloses paused collateral", foreclosesPausedCollateral);
export const useLateBonusIgnoresPauses = () =>
  useQuestion("late bonus ignores pauses", lateBonusIgnoresPauses);
