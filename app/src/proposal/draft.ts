import type { ContractName, Network } from "mars-sdk";
import { encodeMessage } from "mars-sdk/wire";

import { isObject, type Json } from "./json";
import { difference } from "./params";
import type { ChainMessage } from "./proposal";

/** A message in the composer. With `base`, the parameters that its form started from, it is sent as a patch. */
export type Draft = { id: number; contract: ContractName; message: string; body?: unknown; base?: Json };

/** Whether this version of the DAO has `patch_params`. */
export const canPatch = (version: string) => version.localeCompare("0.16.0", "en", { numeric: true }) >= 0;

export function messageOf(network: Network, { contract, message, body = {}, base }: Draft): ChainMessage {
  const call = (to: ContractName, msg: Json): ChainMessage => ({
    wasm: { execute: { contract_addr: network.address(to), msg: encodeMessage(msg), funds: [] } },
  });
  if (base === undefined || !isObject(body) || !isObject(body.params))
    return call(contract, { [message]: body });
  return call("governance", {
    patch_params: { contract: network.address(contract), params: difference(base, body.params) },
  });
}
