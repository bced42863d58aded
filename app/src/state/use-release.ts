import type { ContractName } from "mars-sdk";
import { contractVersion, isAtLeast } from "mars-sdk";
import { useAnswer, useApp } from "./hooks";

/** Whether a contract is of this release or a later one; undefined until that is known. */
export function useRelease(contract: ContractName, release: string): boolean | undefined {
  const version = useAnswer(contractVersion(useApp().network.address(contract))).value;
  return version === undefined ? undefined : isAtLeast(version, release);
}
