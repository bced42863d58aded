import { type ContractName, contractQuery, knownPools } from "mars-sdk";

import type { Json } from "../../proposal/json";
import { currentParams, type Params } from "../../proposal/params";
import type { ChainMessage } from "../../proposal/proposal";
import { type Reading, readMessage } from "../../proposal/read";
import { useAnswer, useApp } from "../../state/hooks";

/** Reads messages of proposals. */
export function useReader(): (message: ChainMessage) => Reading {
  const { network } = useApp();
  const all = useAnswer(network.has("swap") ? knownPools(network) : undefined).value?.pools ?? [];
  const pools = new Map(all.map(({ lp_token, pool }) => [lp_token, pool]));
  return (message) => readMessage({ network, pools }, message);
}

/** The configuration of a contract. */
export function useConfig(contract: string | undefined): Json | undefined {
  const { network } = useApp();
  return useAnswer(
    contract === undefined
      ? undefined
      : contractQuery<Json>(network.address(contract as ContractName), { config: {} }),
  ).value;
}

export function useCurrentParams(contract: string | undefined): Params | undefined {
  const { network } = useApp();
  const config = useConfig(contract);
  return config && contract !== undefined ? currentParams(network, contract, config) : undefined;
}
