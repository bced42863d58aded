// What only the chain knows of a recipient.

import type { Network } from "../network.js";
import { type Querier, QueryFailed } from "../node.js";
import { contractQuery, type Query } from "../query.js";
import { encodeFields } from "../wire.js";
import { bech32Bytes } from "./address.js";
import { type GiftOptions, type Loss, UnsafeRecipient } from "./loss.js";
import type { Recipient } from "./walk.js";

export type RecipientOptions = GiftOptions & {
  /**
   * The contracts that your user has confirmed to be wallets, in lower case. With this option, any other contract
   * that the network file does not list is refused. Without it, only tokens are.
   */
  wallets?: ReadonlySet<string> | undefined;
};

/** The addresses of keys are shorter. */
const CONTRACT_DIGITS = 64;

/** Whether an address may be that of a contract which the network file does not list. */
export function mayBeUnlisted(network: Network | undefined, text: string): boolean {
  const address = text.toLowerCase();
  if (bech32Bytes(address)?.length !== CONTRACT_DIGITS) return false;
  return network === undefined || (network.isAddress(address) && network.contractAt(address) === undefined);
}

const contractInfo = (address: string): Query<true> => ({
  key: `contract at ${address}`,
  path: "/cosmwasm.wasm.v1.Query/ContractInfo",
  data: encodeFields(address),
  read: () => true,
  shownAs: { message: { wasm: { contract_info: { address } } } },
});

const unless = (refusal: RegExp) => (error: unknown) => {
  if (!(error instanceof QueryFailed && refusal.test(error.message))) throw error;
  return undefined;
};

/**
 * Whether an address for which `mayBeUnlisted` holds is a token, another contract, or neither, as an interchain
 * account is. Only the chain's own answer counts: any other error is thrown.
 */
export async function lookUpLoss(chain: Querier, network: Network, text: string): Promise<Loss | undefined> {
  const address = text.toLowerCase();
  // A connected chain may run no contracts at all.
  const noContract = network.has("usdm") ? /no such contract/ : /no such contract|unknown query path/;
  if (!(await chain.query(contractInfo(address)).catch(unless(noContract)))) return undefined;
  const token = await chain
    .query(contractQuery<{ symbol?: unknown } | null>(address, { token_info: {} }))
    .catch(unless(/query wasm contract failed/));
  return { kind: typeof token?.symbol === "string" ? "token" : "unknown" };
}

/** Asks the chain about the recipients that may be contracts, each once. Voters decide on an unknown one in a proposal. */
export async function lookUpRecipients(
  chain: Querier,
  network: Network,
  recipients: Recipient[],
  { wallets }: RecipientOptions,
): Promise<void> {
  const local = recipients.filter(
    ({ address, role }) => role !== "remote" && mayBeUnlisted(network, address),
  );
  const direct = new Set(local.flatMap(({ address, proposed }) => (proposed ? [] : address)));
  await Promise.all(
    [...new Set(local.map(({ address }) => address))].map(async (address) => {
      const loss = await lookUpLoss(chain, network, address);
      const mayBeUnknown = wallets === undefined || wallets.has(address) || !direct.has(address);
      if (loss && !(loss.kind === "unknown" && mayBeUnknown)) throw new UnsafeRecipient(address, loss);
    }),
  );
}
