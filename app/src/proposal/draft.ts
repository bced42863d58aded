import type { ContractName, Network } from "mars-sdk";
import { encodeMessage } from "mars-sdk/wire";
import { t } from "../i18n";
import { isObject, type Json } from "./json";
import { difference } from "./params";
import type { ChainMessage } from "./proposal";

/** A message in the composer. With `base`, the parameters that its form started from, it is sent as a patch. */
export type Draft = { id: number; contract: ContractName; message: string; body?: unknown; base?: Json };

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

export function changesNothing({ message, body = {}, base }: Partial<Draft> = {}): boolean {
  if (message === "lower_limits") return !/:[^{]/.test(JSON.stringify(body));
  return (
    base !== undefined &&
    isObject(body) &&
    isObject(body.params) &&
    Object.keys(difference(base, body.params)).length === 0
  );
}

/** The contract's limits. Those of texts are in bytes. */
export const MAX_MESSAGES = 32;
const MAX_TITLE = 100;
const MAX_DESCRIPTION = 10_000;

/** What the author must do before the contract accepts these texts. */
export function textProblem(title: string, description: string): string | undefined {
  const bytes = (text: string) => new TextEncoder().encode(text).length;
  if (title.trim() === "") return t("Enter a title");
  if (bytes(title) > MAX_TITLE) return t("Shorten the title");
  if (description.trim() === "") return t("Enter a description");
  return bytes(description) > MAX_DESCRIPTION ? t("Shorten the description") : undefined;
}
