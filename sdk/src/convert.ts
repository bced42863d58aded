// USDM and XMS exist as cw20 tokens, which contracts take and pay, and as bank coins, which wallets know and
// which pay fees. This is the only place that converts between them.

import { parseJson } from "./json.js";
import { type Call, coinsSpent, type Message } from "./message.js";
import type { Network } from "./network.js";
import { attributesOf, type Event } from "./transaction.js";

/** A token that has a coin, and how much of it the sender has in each form. */
export type Holding = { token: string; denom: string; tokens: bigint; coins: bigint; paysFees: boolean };

/** The coins that an account keeps for fees while it has tokens to spend instead: one whole coin. */
const FEE_COINS = 1_000_000n;

type Spending = Partial<
  Record<"send" | "transfer" | "burn" | "increase_allowance", { amount: string; recipient?: string }>
>;

/** Whether an address has the 20 bytes of a key. Those of contracts have 32. */
const isKeyAddress = (address: string): boolean => /1[^1]{38}$/.test(address);

const spending = (message: Message, token: string): Spending =>
  "contract" in message && message.contract === token ? message.msg : {};

/** An allowance counts only if a later message can draw it. */
function tokensSpent(messages: Message[], at: number, token: string): bigint {
  const { send, transfer, burn, increase_allowance } = messages[at] ? spending(messages[at], token) : {};
  const allowed = at < messages.length - 1 ? increase_allowance : undefined;
  return BigInt((send ?? transfer ?? burn ?? allowed)?.amount ?? 0);
}

/** Whether an account with these bank balances keeps coins, and pays people in coins. */
export function prefersCoins({ file, feeCoins }: Network, balances: Map<string, bigint>): boolean {
  const { convert, coins = {} } = file.mars ?? {};
  if (convert !== "as_needed") return convert === true;
  return feeCoins.every(({ denom }) => Object.values(coins).includes(denom) || !balances.get(denom));
}

/** Counts as held the USDM that the first message is sure to mint, because the others can spend it. */
export function withMinted(network: Network, [first, next]: Message[], holding: Holding): Holding {
  if (!first || !next || !("contract" in first) || network.contractAt(holding.token) !== "usdm")
    return holding;
  const { send }: { send?: { contract: string; msg: string } } = first.msg;
  if (network.contractAt((send ?? first).contract) !== "treasury") return holding;
  const { mint }: { mint?: { min_out?: string; recipient?: string } } = send
    ? parseJson<object>(atob(send.msg))
    : first.msg;
  return mint?.min_out && !mint.recipient
    ? { ...holding, tokens: holding.tokens + BigInt(mint.min_out) }
    : holding;
}

/** None if the sender has chosen a form, which must not be undone. */
function convertible(messages: Message[], holdings: Holding[]): Holding[] {
  const names = holdings.flatMap(({ token }) =>
    messages.flatMap((each) => Object.keys(spending(each, token))),
  );
  return names.some((name) => ["open_coins", "to_coins", "from_coins", "top_up"].includes(name))
    ? []
    : holdings;
}

/** Rewrites a message that spends tokens to pay `amount` of them in coins. */
function paidWithCoins(message: Message, { token, denom }: Holding, amount: bigint): Message[] {
  if (amount === 0n || coinsSpent([message], denom) > 0n) return [message];
  const funds = [{ denom, amount: `${amount}` }];
  const { send, transfer } = spending(message, token);
  return (send ?? transfer)
    ? [{ ...message, funds }]
    : [{ contract: token, msg: { from_coins: {} }, funds }, message];
}

const min = (a: bigint, b: bigint): bigint => (a < b ? a : b);

function keepingTokens(messages: Message[], holding: Holding): Message[] {
  let { token, denom, tokens, coins } = holding;
  return messages.flatMap((message, at) => {
    const attached = coinsSpent([message], denom);
    const amount = attached || tokensSpent(messages, at, token);
    const ofTokens = attached > 0n && coins >= amount + FEE_COINS ? 0n : min(amount, tokens);
    const ofCoins = min(amount - ofTokens, coins);
    [tokens, coins] = [tokens - ofTokens, coins - ofCoins];
    if (attached === 0n || ofTokens === 0n) return paidWithCoins(message, holding, ofCoins);
    return [{ contract: token, msg: { to_coins: { amount: `${ofTokens}` } } }, message];
  });
}

/** Stays valid if tokens become coins before its block, which anyone's `top_up` can cause. */
export function keepingCoins(messages: Message[], holding: Holding): Message[] {
  const { token, denom } = holding;
  const lock: Call = { contract: token, msg: { to_coins: {} } };
  let [hasTokens, hasAllowance] = [holding.tokens > 0n, false];
  const all = messages.flatMap((message, at) => {
    const amount = coinsSpent([message], denom) || tokensSpent(messages, at, token);
    const before = amount > 0n && hasTokens && !hasAllowance ? [lock] : [];
    hasAllowance ||= amount > 0n && "increase_allowance" in spending(message, token);
    // Any contract may pay the sender.
    hasTokens ||= "contract" in message;
    return [...before, ...paidWithCoins(message, holding, amount)];
  });
  // An allowance may be used only in part.
  return hasAllowance ? [...all, lock] : all;
}

/** Adds only the conversions without which the sender could not spend both forms. */
export const funded = (messages: Message[], holdings: Holding[]): Message[] =>
  convertible(messages, holdings).reduce(keepingTokens, messages);

/**
 * Like `funded`, but transfers to people become bank sends, and the sender ends up with coins. `events`, from a
 * simulation, show whether the sender is paid in tokens.
 */
export const inCoins = (
  messages: Message[],
  holdings: Holding[],
  sender: string,
  events: Event[],
): Message[] => {
  const pairs = convertible(messages, holdings);
  const all = pairs.reduce(
    keepingCoins,
    messages.map((message) => pairs.reduce(asBankSend, message)),
  );
  const after = pairs.flatMap(({ token, tokens }): Call[] => {
    const remains =
      recipientsOf(events, token).has(sender) ||
      (tokens > 0n && !all.some((each) => "to_coins" in spending(each, token)));
    return remains ? [{ contract: token, msg: { to_coins: {} } }] : [];
  });
  return [...all, ...after];
};

/** For each token whose coin pays fees, the other people whom `events` pay in it, in the order of their payments. */
export const payees = (
  messages: Message[],
  holdings: Holding[],
  sender: string,
  events: Event[],
): [Holding, string[]][] =>
  convertible(messages, holdings)
    .filter(({ paysFees }) => paysFees)
    .map((holding) => [
      holding,
      [...recipientsOf(events, holding.token)].filter((each) => each !== sender && isKeyAddress(each)),
    ]);

function asBankSend(message: Message, { token, denom }: Holding): Message {
  const { recipient = "", amount = "" } = spending(message, token).transfer ?? {};
  return isKeyAddress(recipient) ? { to: recipient, coins: [{ denom, amount }] } : message;
}

/** Who received a token by a transfer or a mint. */
const recipientsOf = (events: Event[], token: string): Set<string> =>
  new Set(
    events
      .filter(({ type }) => type === "wasm")
      .map(attributesOf)
      .flatMap(({ _contract_address, to }) => (_contract_address === token && to) || []),
  );

/** How many of the sender's coins the messages need, after all tokens are used up. */
export function coinsNeeded(messages: Message[], holdings: Holding[], denom: string): bigint {
  const holding = holdings.find((each) => each.denom === denom);
  const coins = coinsSpent(messages, denom);
  if (holding === undefined) return coins;
  const needed = messages.reduce(
    (sum, _, at) => sum + tokensSpent(messages, at, holding.token),
    coins - holding.tokens,
  );
  return needed > 0n ? needed : 0n;
}
