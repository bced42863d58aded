// USDM and XMS exist as cw20 tokens, which contracts take and pay, and as bank coins, which wallets know and
// which pay fees. This is the only place that converts between them.

import { type Call, coinsSpent, isKeyAddress, type Message } from "./message.js";
import { attributesOf, type Event } from "./transaction.js";

/** A token that has a coin, and how much of it the sender has in the cw20 ledger. */
export type Holding = { token: string; denom: string; tokens: bigint; paysFees: boolean };

/** The sender pays the gas of each `top_up`. Keepers look after any further recipients. */
const MAX_TOP_UPS = 3;

type Spending = Partial<Record<"send" | "transfer" | "burn" | "increase_allowance", { amount: string }>>;

function tokensSpent(message: Message, token: string): bigint {
  if (!("contract" in message) || message.contract !== token) return 0n;
  const { send, transfer, burn, increase_allowance } = message.msg as Spending;
  return BigInt((send ?? transfer ?? burn ?? increase_allowance)?.amount ?? 0);
}

/** The cw20 transfers and mints of a token. */
const movesOf = (events: Event[], token: string) =>
  events
    .filter(({ type }) => type === "wasm")
    .map(attributesOf)
    .filter((move) => move._contract_address === token && move.to !== undefined);

function convertOne(messages: Message[], holding: Holding, sender: string, events: Event[]): Message[] {
  const { token, denom } = holding;
  const toCoins: Call = { contract: token, msg: { to_coins: {} } };
  let { tokens } = holding;
  let allowed = false;
  const converted: Message[] = [];
  if (tokens > 0n && coinsSpent(messages, denom) > 0n) {
    converted.push(toCoins);
    tokens = 0n;
  }
  for (const message of messages) {
    const spent = tokensSpent(message, token);
    const lacking = spent - tokens;
    tokens = lacking > 0n ? 0n : -lacking;
    if (spent === 0n || !("contract" in message)) {
      converted.push(message);
      continue;
    }
    allowed ||= "increase_allowance" in message.msg;
    const funds = [{ denom, amount: lacking.toString() }];
    if (lacking <= 0n || message.funds?.length) converted.push(message);
    else if ("send" in message.msg || "transfer" in message.msg) converted.push({ ...message, funds });
    else converted.push({ contract: token, msg: { from_coins: {} }, funds }, message);
  }
  const recipients = new Set(movesOf(events, token).flatMap(({ to }) => to ?? []));
  // An allowance may be used only in part.
  if (recipients.delete(sender) || tokens > 0n || allowed) converted.push(toCoins);
  const paid = holding.paysFees ? [...recipients].filter(isKeyAddress).slice(0, MAX_TOP_UPS) : [];
  return [...converted, ...paid.map((account) => ({ contract: token, msg: { top_up: { account } } }))];
}

/**
 * Adds the conversions that messages need, so that the sender can spend both forms and ends up with coins.
 * `events`, from a simulation, tell who is paid in tokens: those people get enough coins for their own fees.
 */
export const withConversions = (messages: Message[], holdings: Holding[], sender: string, events: Event[] = []): Message[] =>
  holdings.reduce((all, holding) => convertOne(all, holding, sender, events), messages);

/** How many of the sender's coins the messages need, after all tokens are used up. */
export function coinsNeeded(messages: Message[], holdings: Holding[], denom: string): bigint {
  const holding = holdings.find((each) => each.denom === denom);
  const coins = coinsSpent(messages, denom);
  if (holding === undefined) return coins;
  const needed = messages.reduce((sum, each) => sum + tokensSpent(each, holding.token), coins - holding.tokens);
  return needed > 0n ? needed : 0n;
}
