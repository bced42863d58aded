// Compares the pools with the treasury, and finds the way to trade that pays most.

import { formatUnits, showAmount } from "../amount.js";
import type { Network } from "../network.js";
import type { Querier } from "../node.js";
import { type Refusal, Refused } from "../refusal.js";
import { divideUp } from "./curve.js";
import { amountOf, dollarValue, oraclePrices, rank, type Valuation, valued } from "./value.js";
import {
  exit,
  mint,
  NoRoute,
  type Offer,
  redeem,
  swap,
  swapOffer,
  type TradeRequest,
  type Way,
} from "./ways.js";

export { dollarValue, isStale, oraclePrices, type Prices, totalValue } from "./value.js";
export { NoRoute, type TradeRequest, type Way } from "./ways.js";

export type TradeQuote = Offer & Valuation;

export type Comparison = {
  /** Undefined if no way pays the wanted asset. */
  best: TradeQuote | undefined;
  /** The best first. */
  quotes: TradeQuote[];
  /** A swap has no `refusal` if there is no route. */
  unavailable: { way: Way; refusal?: Refusal }[];
};

/** The loss beyond which a trade needs the user's consent, in basis points. */
export const MAX_LOSS = 500n;

/**
 * The greater of a quote's distance from the oracle, with what is at risk, and its price impact, in basis points: the
 * oracle's price may be stale. The impact does not count against a swap that beats the treasury.
 */
export function lossOf(quote: Pick<TradeQuote, "distance" | "atRisk" | "impact" | "lead">): bigint {
  const distance = (quote.distance ?? 0n) + quote.atRisk;
  const impact = quote.lead === undefined ? (quote.impact ?? 0n) : 0n;
  return distance > impact ? distance : impact;
}

/** A trade would lose more than allowed. Nothing was sent. */
export class PoorPrice extends Error {
  override name = "PoorPrice";
  readonly quote: TradeQuote;

  constructor(quote: TradeQuote, maxLoss: bigint) {
    const trade = `${showAmount(quote.pays)} for ${quote.gets.map(showAmount).join(" and ")}`;
    const limit = `${formatUnits(lossOf(quote), 2)}%; maxLoss allows ${formatUnits(maxLoss, 2)}%`;
    const causes = quote.stale.map(({ symbol }) => ` The price of ${symbol} is not current.`);
    super(`${trade} can lose ${limit}.${causes.join("")}`);
    this.quote = quote;
  }
}

/** Quotes every way that applies to a pair of assets. It accepts any price: check `lossOf` before sending. */
export async function quoteTrade(
  chain: Querier,
  network: Network,
  request: TradeRequest,
): Promise<Comparison> {
  const { pay, get, amount } = request;
  if (pay.key === get.key) throw new RangeError(`${pay.symbol} cannot be traded for itself.`);
  if (amount <= 0n) throw new RangeError(`The amount to trade is ${amount}; it must be positive.`);
  const results = await Promise.all(
    waysFor(network, request).map((way) =>
      simulate(chain, network, request, way).catch((error): Comparison["unavailable"][number] => {
        if (error instanceof Refused) return { way, refusal: error.refusal };
        if (error instanceof NoRoute) return { way };
        throw error;
      }),
    ),
  );
  const offers = results.filter((each): each is Offer => "gets" in each);
  const assets = offers.flatMap(({ gets }) => gets.map(({ asset }) => asset));
  const quotes = rank(await oraclePrices(chain, network, [pay, ...assets]), get, offers);
  const [first] = quotes;
  // Otherwise a front-runner could lure the trade into a pool, and pay it less than the treasury.
  if (first?.lead !== undefined) Object.assign(first, swapOffer(network, request, first, first.lead));
  const unavailable = results.filter((each) => !("gets" in each));
  return { best: quotes.find((each) => !each.otherAssets), quotes, unavailable };
}

/** Quotes the best route through the pools alone. Throws `Refused` or `NoRoute`. */
export async function quoteSwap(
  chain: Querier,
  network: Network,
  request: TradeRequest,
): Promise<TradeQuote> {
  const [offer, prices] = await Promise.all([
    swap(chain, network, request),
    oraclePrices(chain, network, [request.pay, request.get]),
  ]);
  return valued(prices, request.get, offer);
}

/** The treasury comes first, and so wins a tie: no other trader can move its price. */
function waysFor(network: Network, { pay, get }: TradeRequest): Way[] {
  const [usdm, xms] = [network.asset("USDM").key, network.asset("XMS").key];
  if (pay.key === usdm) return get.key === xms ? ["redeem", "exit", "swap"] : ["exit", "swap"];
  return get.key === usdm && pay.key !== xms ? ["mint", "swap"] : ["swap"];
}

async function simulate(chain: Querier, network: Network, request: TradeRequest, way: Way): Promise<Offer> {
  const { get, amount, exact } = request;
  const at = (amount: bigint) => ({ mint, exit, redeem, swap })[way](chain, network, { ...request, amount });
  if (exact !== "get" || way === "mint" || way === "swap") return at(amount);
  // Exits and redemptions pay in proportion to the USDM, so a trial of about the right size gives their rate.
  const worth = dollarValue(await oraclePrices(chain, network, [get]), { asset: get, amount }) ?? 0n;
  const trial = await at(worth > 1_000_000n ? worth : 1_000_000n);
  const got = amountOf(get, trial.gets);
  return got === 0n ? trial : at(divideUp(trial.pays.amount * (amount + 1n), got));
}
