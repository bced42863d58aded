// USDM and XMS exist as cw20 tokens, which contracts take and pay, and as bank coins, which wallets know and
// which pay fees. This is the only place that converts between them.

import { type Call, coinsSpent, type Message } from "./message.js";
import type { Network } from "./network.js";
import { attributesOf, type Event } from "./transaction.js";

/** A token that has a coin, and how much of it the sender has in the cw20 ledger. */
export type Holding = { token: string; denom: string; tokens: bigint; paysFees: boolean };

/** The sender pays the gas of each `top_up`. Keepers look after any further recipients. */
const MAX_TOP_UPS = 3;

type Spending = Partial<
  Record<"send" | "transfer" | "burn" | "increase_allowance", { amount: string; recipient?: string }>
>;

/** Whether an address has the 20 bytes of a key. Those of contracts have 32. */
const isKeyAddress = (address: string): boolean => /1[^1]{38}$/.test(address);

const spending = (message: Message, token: string): Spending =>
  "contract" in message && message.contract === token ? message.msg : {};

function tokensSpent(message: Message, token: string): bigint {
  const { send, transfer, burn, increase_allowance } = spending(message, token);
  return BigInt((send ?? transfer ?? burn ?? increase_allowance)?.amount ?? 0);
}

/** Whether an account with these bank balances keeps coins, and pays people in coins. */
export function prefersCoins({ file, feeCoins }: Network, balances: Map<string, bigint>): boolean {
  const { convert, coins = {} } = file.mars ?? {};
  if (convert !== "as_needed") return convert === true;
  return feeCoins.every(({ denom }) => Object.values(coins).includes(denom) || !balances.get(denom));
}

/** Gives each message the form that it spends. `left`: the tokens that the sender has afterwards. */
function fundOne(
  messages: Message[],
  { token, denom, tokens }: Holding,
): { funded: Message[]; left: bigint } {
  const coins = coinsSpent(messages, denom);
  const amount = coins < tokens ? coins : tokens;
  const funded: Message[] =
    amount > 0n ? [{ contract: token, msg: { to_coins: { amount: `${amount}` } } }] : [];
  let left = tokens - amount;
  for (const message of messages) {
    const lacking = tokensSpent(message, token) - left;
    left = lacking > 0n ? 0n : -lacking;
    const funds = [{ denom, amount: `${lacking}` }];
    const { send, transfer } = spending(message, token);
    if (lacking <= 0n || coinsSpent([message], denom) > 0n) funded.push(message);
    else if (send ?? transfer) funded.push({ ...message, funds });
    else funded.push({ contract: token, msg: { from_coins: {} }, funds }, message);
  }
  return { funded, left };
}

/** Adds only the conversions without which the sender could not spend both forms. */
export const funded = (messages: Message[], holdings: Holding[]): Message[] =>
  holdings.reduce((all, holding) => fundOne(all, holding).funded, messages);

/**
 * Like `funded`, but transfers to people become bank sends, and the sender ends up with coins. `events`, from a
 * simulation, show who is paid in tokens: those people get enough coins for their own fees.
 */
export const inCoins = (
  messages: Message[],
  holdings: Holding[],
  sender: string,
  events: Event[],
): Message[] =>
  holdings.reduce((all, holding) => {
    const { token, paysFees } = holding;
    const { funded, left } = fundOne(
      all.map((message) => asBankSend(message, holding)),
      holding,
    );
    const paid = recipientsOf(events, token);
    // An allowance may be used only in part.
    const remains =
      paid.delete(sender) || left > 0n || all.some((each) => spending(each, token).increase_allowance);
    const people = paysFees ? [...paid].filter(isKeyAddress).slice(0, MAX_TOP_UPS) : [];
    const after = [
      ...(remains ? [{ to_coins: {} }] : []),
      ...people.map((account) => ({ top_up: { account } })),
    ];
    return [...funded, ...after.map((msg): Call => ({ contract: token, msg }))];
  }, messages);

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
    (sum, each) => sum + tokensSpent(each, holding.token),
    coins - holding.tokens,
  );
  return needed > 0n ? needed : 0n;
}
