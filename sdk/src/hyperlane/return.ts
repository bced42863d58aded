// Returns from another chain. Their tokens are burned before the contract sees them, so clients must check first.

import { sha256 } from "@noble/hashes/sha2.js";

import type { Network } from "../network.js";
import type { Querier } from "../node.js";
import type { Query } from "../query.js";
import type { GiftOptions } from "../recipient/loss.js";
import { NodeError } from "../rpc.js";
import { decodeFields, encodeFields, toHex, toText } from "../wire.js";
import { checkNoBurn, localWord } from "./address.js";
import { HyperlaneError } from "./error.js";
import { bare, toWord } from "./hex.js";
import type { TransferMessage } from "./message.js";
import type { RemoteRoute } from "./routes.js";

/** The chain creates a module's account only on first use, so asking for it does not find them all. */
const MODULES = [
  ...["bonded_tokens_pool", "distribution", "fee_collector", "gov", "interchainaccounts", "mint", "nft"],
  ...["not_bonded_tokens_pool", "protocolpool", "protocolpool_escrow", "transfer", "wasm"],
];
const moduleWord = (name: string): string =>
  toWord(toHex(sha256(new TextEncoder().encode(name)).slice(0, 20)));

/** The characters after the separator in an address of 20 bytes. */
const ACCOUNT_DATA = /1[^1]{38}$/;
const DAY = 86_400n;

const accountType = (address: string): Query<string> => ({
  key: `account type ${address}`,
  path: "/cosmos.auth.v1beta1.Query/Account",
  data: encodeFields(address),
  read(bytes) {
    const account = decodeFields(bytes).get(1)?.[0];
    return toText(account && decodeFields(account).get(1)?.[0]);
  },
  shownAs: { message: { auth: { account: { address } } } },
});

/** Whether an address is the account of one of the chain's modules, such as the fee collector. */
export async function isModule(querier: Querier, address: string): Promise<boolean> {
  if (MODULES.map(moduleWord).includes(localWord(address))) return true;
  try {
    return (await querier.query(accountType(address))).endsWith(".ModuleAccount");
  } catch (error) {
    if (error instanceof NodeError && /account .*not found/.test(error.message)) return false;
    throw error;
  }
}

/**
 * Returns the word of a return's recipient. Only a 20-byte account of this chain passes, and no module's. A burn
 * address needs `gift`.
 */
export async function checkReturnRecipient(
  querier: Querier,
  network: Network,
  text: string,
  options?: GiftOptions,
): Promise<string> {
  const { chain_id, bech32_prefix } = network.file;
  const address = text.trim().toLowerCase();
  if (!network.isAddress(address)) {
    throw new HyperlaneError(
      "bad_address",
      `"${text}" is not an address on ${chain_id}, which looks like ${bech32_prefix}1….`,
    );
  }
  const word = localWord(text.trim());
  const lost = (kind: string) =>
    new HyperlaneError("not_an_account", `${address} is ${kind}, where a return would be lost.`);
  if (!ACCOUNT_DATA.test(address) || network.contractAt(address)) throw lost("a contract's address");
  if (word === toWord(0)) throw lost("the zero address");
  checkNoBurn(address, options);
  if (await isModule(querier, address)) throw lost("a module account");
  return word;
}

export type ReturnOutlook = {
  /** Nothing is paid until the pause ends. The other fields ignore it. */
  paused: boolean;
  /** The first installment. */
  atOnce: bigint;
  /** The part above the route's escrow, which may never be paid. */
  uncovered: bigint;
  /** Seconds until the limit allows the last covered installment, if nobody else returns USDM from now on. */
  wait: number;
};

/** What only the token's supply reveals. */
type Backlog = {
  /** The most that earlier burns can still claim: the escrow less the supply. It includes outbound transfers under way. */
  ahead: bigint;
  /** The supply less the escrow. Above zero, the route has been robbed, and any amount may be waiting ahead. */
  deficit: bigint;
};

const min = (a: bigint, b: bigint): bigint => (a < b ? a : b);
const excess = (a: bigint, b: bigint): bigint => a - min(a, b);

/**
 * How the contract would pay a return that is burned now. Validators and relayers take some time on top.
 * `supply` is the token's on the other chain, before the burn. Without it, the outlook ignores earlier burns.
 */
export function returnOutlook(route: RemoteRoute, amount: bigint, supply: bigint): ReturnOutlook & Backlog;
export function returnOutlook(route: RemoteRoute, amount: bigint, supply?: bigint): ReturnOutlook;
export function returnOutlook({ home, escrow }: RemoteRoute, amount: bigint, supply?: bigint): ReturnOutlook {
  const tokens = supply ?? escrow;
  const [ahead, deficit] = [excess(escrow, tokens), excess(tokens, escrow)];
  const covered = min(amount, escrow);
  const atOnce = min(covered, excess(home.left, ahead));
  const lacking = atOnce === covered ? 0n : ahead + covered - home.left;
  const wait = Number((lacking * DAY + home.daily - 1n) / home.daily);
  return {
    paused: home.paused,
    atOnce,
    uncovered: amount - covered,
    wait,
    ...(supply !== undefined && { ahead, deficit }),
  };
}

export type ReturnState = { status: "waiting" | "partial" | "delivered"; paid: bigint; unpaid: bigint };

/**
 * How much of a return this chain has paid. A large one can arrive in installments.
 *
 * @example
 * ```ts
 * import { type EvmLog, type EvmToken, returnState } from "mars-sdk/hyperlane";
 *
 * declare const token: EvmToken;
 * declare const receipt: { logs: EvmLog[] }; // of the burn
 *
 * for (const message of await token.returnsIn(receipt.logs)) {
 *   const { status, paid, unpaid } = await returnState(mars, mars.network, message);
 * }
 * ```
 */
export async function returnState(
  querier: Querier,
  network: Network,
  { id, amount }: Pick<TransferMessage, "id" | "amount">,
): Promise<ReturnState> {
  const answer = await querier.query(network.query("hyperlane", { unpaid: { id: bare(id) } }));
  if (answer.unpaid == null) return { status: "waiting", paid: 0n, unpaid: amount };
  const unpaid = BigInt(answer.unpaid);
  return { status: unpaid === 0n ? "delivered" : "partial", paid: amount - unpaid, unpaid };
}
