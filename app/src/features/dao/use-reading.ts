import { type ContractName, contractQuery, knownPools } from "mars-sdk";

import { compare, queriesFor } from "../../proposal/compare";
import type { Json } from "../../proposal/json";
import { currentParams, type Params } from "../../proposal/params";
import type { ChainMessage } from "../../proposal/proposal";
import { type Known, type Reading, readMessage } from "../../proposal/read";
import { useAnswer, useAnswers, useApp } from "../../state/hooks";

export function useKnown(): Known {
  const { network } = useApp();
  const all = useAnswer(network.has("swap") ? knownPools(network) : undefined).value?.pools ?? [];
  const pools = new Map(all.map(({ lp_token, pool }) => [lp_token, pool]));
  return { network, pools };
}

/** Reads messages of proposals. */
export function useReader(): (message: ChainMessage) => Reading {
  const known = useKnown();
  return (message) => readMessage(known, message);
}

/** Adds old values, if the messages may still be executed. Only then do today's settings say what they change. */
export function useCompared(readings: Reading[], open: boolean): Reading[] {
  const { network } = useApp();
  const queries = new Map((open ? readings : []).flatMap(queriesFor).map((query) => [query.key, query]));
  const answers = useAnswers([...queries.values()]);
  const keys = [...queries.keys()];
  return open ? compare(network, readings, ({ key }) => answers[keys.indexOf(key)] ?? {}) : readings;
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
