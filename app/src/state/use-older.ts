import { olderContracts } from "mars-sdk";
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
