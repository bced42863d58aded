// Enforces a limit for an unattended script, which cannot be asked for consent.

import { type AssetAmount, formatUnits, showAmount } from "../amount.js";
import type { Calls } from "../message.js";
import type { Network } from "../network.js";
import type { Querier } from "../node.js";
import type { Refusal } from "../refusal.js";
import { type Appraised, appraiseAlone, type Market, readMarket } from "./appraise.js";
import { chooseWay, type Policy, treasuryRefusal, type Ways } from "./choose.js";
import type { TradeQuote, Unavailable } from "./compare.js";
import { lossOf } from "./loss.js";
import type { Offer } from "./ways.js";

/** An order for the gateway has no calls. */
type AnyQuote = Omit<TradeQuote, "calls"> & { calls?: Calls };
type AnyComparison = { best?: AnyQuote | undefined; quotes: AnyQuote[]; unavailable: Unavailable[] };

/** Checks a caller's limit. Plain JavaScript may give it as a number. */
export function maxLossOf({ maxLoss }: Pick<Policy, "maxLoss">): bigint | undefined {
  if (maxLoss == null) return undefined;
  const points = Number(maxLoss);
  if (points >= 0) return BigInt(Math.floor(Math.min(points, 10_000)));
  throw new RangeError(`maxLoss is ${maxLoss}; it must be 0 or more basis points, such as 100n for 1%.`);
}

/** The best way that passes its limit, if there is any way. Throws `PoorPrice` about the best if none passes. */
export function accept<Q extends Appraised<AnyQuote>>(ways: Ways<Q>, policy: Policy): Q | undefined {
  const choice = chooseWay(ways, policy);
  if (choice?.passes === false) throw new PoorPrice(choice.quote, choice.limit, ways);
  return choice?.quote;
}

/** Appraises the one way that a caller has asked for. Throws `PoorPrice` beyond its limit. */
export async function acceptAlone(
  chain: Querier,
  network: Network,
  offer: Offer,
  maxLoss: bigint | undefined,
): Promise<Appraised<Offer>> {
  const isExit = offer.way === "exit";
  const market = await readMarket(chain, network, [offer]).catch((error): Market => {
    // A node that fails to answer lifts no limit, but it does not stop an exit that has none.
    if (!isExit || maxLoss !== undefined) throw error;
    return { prices: new Map() };
  });
  const quote = appraiseAlone(market, offer);
  accept(
    { quotes: [quote], unavailable: [] },
    { purpose: isExit ? "exit" : "trade", maxLoss, way: offer.way },
  );
  return quote;
}

const proceeds = ({ gets }: AnyQuote) => gets.map(showAmount).join(" and ");
const exitOf = (comparison?: AnyComparison) =>
  comparison?.quotes.find((quote): quote is TradeQuote => quote.way === "exit" && "calls" in quote);

/** The size of a refilling limit that a refused trade exceeds even when it is full. */
async function exceededCapacity(
  chain: Querier,
  network: Network,
  { code, value }: Refusal,
): Promise<AssetAmount | undefined> {
  if (!["mint_limit", "epoch_budget", "day_budget"].includes(code)) return undefined;
  const epoch = await chain.query(network.query("treasury", { epoch: {} }));
  const amount = (code === "mint_limit" ? [epoch.mint_limit] : [epoch.epoch_budget, epoch.day_budget])
    .map(({ capacity }) => BigInt(capacity))
    .reduce((a, b) => (a < b ? a : b));
  // A budget of 0 can open with the next epoch.
  return amount > 0n && BigInt(value) > amount ? { asset: network.asset("USDM"), amount } : undefined;
}

/** Extends the message of a trade's error with what the treasury offers instead. */
export async function withAlternatives(
  chain: Querier,
  network: Network,
  error: Error,
  comparison: AnyComparison,
): Promise<Error> {
  const [{ fits, refusal } = {}, exit] = [treasuryRefusal(comparison), exitOf(comparison)];
  const most = refusal && (await exceededCapacity(chain, network, refusal).catch(() => undefined));
  if (most) error.message += ` Waiting does not help, because the limit refills only to ${showAmount(most)}.`;
  if (fits) error.message += ` The treasury still takes ${showAmount(fits)}.`;
  if (exit) error.message += ` Without maxLoss, Mars.exit accepts any loss, and pays ${proceeds(exit)}.`;
  return error;
}

/** A trade would lose more than allowed. Nothing was sent. */
export class PoorPrice extends Error {
  override name = "PoorPrice";
  /** The best way. For an order of the gateway, its `calls` are empty. */
  readonly quote: TradeQuote;
  /** What the treasury still takes, if it refuses the whole amount. */
  readonly fits: AssetAmount | undefined;
  /** What an exit pays for the same USDM. Without `maxLoss`, `Mars.exit` accepts any loss. */
  readonly exit: TradeQuote | undefined;

  constructor(quote: AnyQuote, maxLoss: bigint, comparison?: AnyComparison) {
    const measure = quote.impact === lossOf(quote) ? " by its price impact" : "";
    const limit = `${formatUnits(lossOf(quote), 2)}%${measure}; maxLoss allows ${formatUnits(maxLoss, 2)}%`;
    const { way, refusal, fits } = (comparison && treasuryRefusal(comparison)) ?? {};
    const sentences = [
      `${showAmount(quote.pays)} for ${proceeds(quote)} can lose ${limit}.`,
      ...quote.stale.map(({ key, symbol }) =>
        quote.fixed?.some((each) => each.key === key)
          ? `The price of ${symbol} is only assumed, and has been paused.`
          : `The price of ${symbol} is not current.`,
      ),
      refusal && `The treasury refuses to ${way}: ${refusal.message}.`,
    ];
    super(sentences.filter(Boolean).join(" "));
    this.quote = { calls: [], ...quote };
    this.fits = fits;
    this.exit = exitOf(comparison);
  }
}
