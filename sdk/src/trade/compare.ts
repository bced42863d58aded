// Compares the pools with the treasury, and finds the way to trade that pays most.

import type { AssetAmount } from "../amount.js";
import type { Network } from "../network.js";
import type { Querier } from "../node.js";
import { type Refusal, Refused } from "../refusal.js";
import { dollarValue, oraclePrices, type Prices } from "../value/prices.js";
import { type Appraised, appraise, type Market, readMarket } from "./appraise.js";
import type { Ways } from "./choose.js";
import { divideUp } from "./curve.js";
import { withinLimit } from "./fit.js";
import { amountOf, type Valuation } from "./value.js";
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

export type TradeQuote = Offer & Valuation;

export type Unavailable = {
  way: Way;
  /** A swap has none if there is no route. */
  refusal?: Refusal;
  /** The payment that the treasury still takes, confirmed by a simulation. */
  fits?: AssetAmount;
  /** Set if the pools cannot fill this amount, but can fill a small one. */
  tooLarge?: boolean;
};

/** A trade can exceed several limits, and each refusal names only one. */
const FIT_ATTEMPTS = 6;

/** Quotes every way that applies to a pair of assets, and leaves the choice to `chooseWay`. */
export async function compareWays(
  chain: Querier,
  network: Network,
  request: Omit<TradeRequest, "maxLoss">,
): Promise<Ways<Appraised<Offer>> & { market: Market }> {
  const { pay, get, amount } = request;
  if (pay.key === get.key) throw new RangeError(`${pay.symbol} cannot be traded for itself.`);
  if (amount <= 0n) throw new RangeError(`The amount to trade is ${amount}; it must be positive.`);
  const results = await Promise.all(
    waysFor(network, request).map((way) => attempt(chain, network, request, way)),
  );
  const offers = results.filter((each): each is Offer => "gets" in each);
  const market = await readMarket(chain, network, offers, [pay, get]);
  const quotes = appraise(market, get, offers, request.exact);
  const [first] = quotes;
  // Otherwise a front-runner could lure the trade into a pool, and pay it less than the treasury.
  if (first?.lead !== undefined) Object.assign(first, swapOffer(network, request, first, first.lead));
  const unavailable = await Promise.all(
    results
      .filter((each) => !("gets" in each))
      .map((each) => trySmaller(chain, network, request, market.prices, each)),
  );
  return { quotes, unavailable, market };
}

/** The treasury comes first, and so wins a tie: no other trader can move its price. */
function waysFor(network: Network, { pay, get }: TradeRequest): Way[] {
  const [usdm, xms] = [network.asset("USDM").key, network.asset("XMS").key];
  if (pay.key === usdm) return get.key === xms ? ["redeem", "exit", "swap"] : ["exit", "swap"];
  return get.key === usdm && pay.key !== xms ? ["mint", "swap"] : ["swap"];
}

/** Adds what a way does with a smaller amount. */
async function trySmaller(
  chain: Querier,
  network: Network,
  request: TradeRequest,
  prices: Prices,
  refused: Unavailable,
): Promise<Unavailable> {
  const { pay, get, exact } = request;
  const at = (changes: Partial<TradeRequest>) =>
    attempt(chain, network, { ...request, ...changes }, refused.way);
  if (refused.way === "swap") {
    const oneToken = 10n ** BigInt(pay.decimals);
    const sale =
      (exact === "get" || request.amount > oneToken) && (await at({ exact: "pay", amount: oneToken }));
    return sale && "gets" in sale ? { ...refused, tooLarge: true } : refused;
  }
  let [{ amount }, { refusal }] = [request, refused];
  for (let left = FIT_ATTEMPTS; refusal && left > 0; left--) {
    amount = withinLimit(prices, pay, { asset: exact === "get" ? get : pay, amount }, refusal);
    if (amount === 0n) break;
    const result = await at({ amount });
    if ("gets" in result)
      return amountOf(get, result.gets) > 0n ? { ...refused, fits: result.pays } : refused;
    refusal = result.refusal;
  }
  return refused;
}

const attempt = (
  chain: Querier,
  network: Network,
  request: TradeRequest,
  way: Way,
): Promise<Offer | Unavailable> =>
  simulate(chain, network, request, way).catch((error) => {
    if (error instanceof Refused) return { way, refusal: error.refusal };
    if (error instanceof NoRoute) return { way };
    throw error;
  });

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
