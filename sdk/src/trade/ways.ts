// The four ways to trade, each simulated by its contract. All throw `Refused` if the contract would reject the call.

import { type AssetAmount, maxIn, minOut, parseUnits } from "../amount.js";
import {
  ANY_BASKET,
  exitCall,
  exitMinimums,
  mintCall,
  readAmount,
  redeemCall,
  swapCall,
  type Terms,
} from "../calls.js";
import { allPauses } from "../lists.js";
import type { Calls, Message } from "../message.js";
import type { Asset, Network } from "../network.js";
import type { Querier } from "../node.js";
import { knownPools } from "../pools.js";
import { type Refusal, Refused, receiptOf } from "../refusal.js";
import type { Switch } from "../schema/swap.js";
import type { RedeemReceipt } from "../schema/treasury.js";
import { candidates, priceImpact, type Route } from "./router.js";
import { amountOf } from "./value.js";

export type Way = "mint" | "exit" | "redeem" | "swap";

export type TradeRequest = {
  pay: Asset;
  get: Asset;
  /** In base units of the side that is `exact`. */
  amount: bigint;
  /** Default: "pay". With "get", the treasury's ways pay that amount as quoted, and may fall short by the tolerance. */
  exact?: "pay" | "get" | undefined;
  /** How much worse than quoted the result may be, in basis points. Default: 50, which is 0.5%. */
  tolerance?: bigint | undefined;
  /** The largest `loss` to accept, in basis points. Default: 500, which is 5%; see `lossLimit`. */
  maxLoss?: bigint | undefined;
  /** The account that earns rewards for a swap. */
  miner?: string | undefined;
};

export type Offer = {
  way: Way;
  pays: AssetAmount;
  gets: AssetAmount[];
  /** The limits that `calls` set. */
  maxPaid: AssetAmount;
  minReceived: AssetAmount[];
  /** Empty in the treasury. */
  route: Route;
  /** The basis points lost by moving the pools' prices, without fees. Undefined if a pool has no price. */
  impact: bigint | undefined;
  calls: Calls;
};

/** As much of an offer as it takes to appraise it. An exit through the gateway also loses what it `forfeits`. */
export type Deal = Pick<Offer, "way" | "pays" | "gets" | "impact"> & { forfeits?: AssetAmount[] };

/** No pools connect two assets, or they cannot fill the amount. */
export class NoRoute extends RangeError {
  constructor(from: Asset, to: Asset) {
    super(`No pools lead from ${from.symbol} to ${to.symbol} for this amount.`);
  }
}

type Sale = Omit<TradeRequest, "get">;

export function toleranceOf({ tolerance = 50n }: Pick<Sale, "tolerance">): bigint {
  if (tolerance >= 0n && tolerance < 10_000n) return tolerance;
  throw new RangeError(`A tolerance of ${tolerance} basis points is not between 0 and 9999.`);
}

/** At most 1% for a gateway swap or exit. More may have been meant for a mint, whose price no other trader can move. */
export function purchaseTolerance(options: Pick<Sale, "tolerance">): bigint {
  const asked = toleranceOf(options);
  return asked < 100n ? asked : 100n;
}

function offerOf(way: Way, sale: Sale, gets: AssetAmount[], call: (terms: Terms) => Message): Offer {
  const tolerance = toleranceOf(sale);
  const pays = { asset: sale.pay, amount: sale.amount };
  const minReceived = gets.map(({ asset, amount }) => ({ asset, amount: minOut(amount, tolerance) }));
  const calls: Calls = (deadline) => [call({ tolerance, deadline })];
  return { way, pays, gets, maxPaid: pays, minReceived, route: [], impact: 0n, calls };
}

export async function mint(chain: Querier, network: Network, sale: Sale): Promise<Offer> {
  const [asset, amount] = [sale.pay.id, `${sale.amount}`];
  const receipt = receiptOf(
    sale.exact === "get"
      ? (await chain.query(network.query("treasury", { required_for_mint: { asset, usdm: amount } })))
          .simulation
      : await chain.query(network.query("treasury", { simulate_mint: { asset, amount } })),
  );
  const pays = { asset: sale.pay, amount: sale.exact === "get" ? BigInt(receipt.amount) : sale.amount };
  const gets = [{ asset: network.asset("USDM"), amount: BigInt(receipt.usdm) }];
  return offerOf("mint", { ...sale, ...pays }, gets, (terms) => mintCall(network, pays, receipt, terms));
}

export async function exit(chain: Querier, network: Network, sale: Sale): Promise<Offer> {
  const simulate_claim_basket = { amount: `${sale.amount}`, basket: ANY_BASKET };
  const receipt = receiptOf(await chain.query(network.query("treasury", { simulate_claim_basket })));
  const gets = receipt.paid.map((each) => readAmount(network, each));
  const offer = offerOf("exit", sale, gets, (terms) => exitCall(network, sale.amount, receipt, terms));
  return { ...offer, minReceived: exitMinimums(network, receipt, toleranceOf(sale)) };
}

export const redeem = async (chain: Querier, network: Network, sale: Sale): Promise<Offer> =>
  (await redemption(chain, network, sale, false)).offer;

export async function redemption(
  chain: Querier,
  network: Network,
  sale: Sale,
  queue: boolean,
): Promise<{ offer: Offer; receipt: RedeemReceipt }> {
  const simulate_redeem = { usdm: `${sale.amount}`, queue };
  const receipt = receiptOf(await chain.query(network.query("treasury", { simulate_redeem })));
  const gets = [{ asset: network.asset("XMS"), amount: BigInt(receipt.xms) }];
  const call = (terms: Terms) => redeemCall(network, sale.amount, receipt, { ...terms, queue });
  return { offer: offerOf("redeem", sale, gets, call), receipt };
}

/** Queued USDM is not lost. This is the part that is paid now, or else the whole at today's redemption price. */
export function redemptionDeal(network: Network, { usdm, xms, queued, price }: RedeemReceipt): Deal {
  const [paid, got] =
    usdm === "0" && price ? [queued, (BigInt(queued) * 10n ** 18n) / parseUnits(price, 18)] : [usdm, xms];
  const pays = { asset: network.asset("USDM"), amount: BigInt(paid) };
  return { way: "redeem", pays, gets: [{ asset: network.asset("XMS"), amount: BigInt(got) }], impact: 0n };
}

/** Also throws `NoRoute`. */
export async function swap(chain: Querier, network: Network, request: TradeRequest): Promise<Offer> {
  const { pay, get, amount, exact = "pay" } = request;
  const [sells, offer] = [exact === "pay", pay.id];
  const { pools } = await chain.query(knownPools(network, [offer, get.id]));
  const { pauses } = await chain.query(allPauses<Switch>(network, "swap", pools));
  const paused = pauses.flatMap((each) => (each.paused && "swap" in each.switch ? each.switch.swap : []));
  let first: Refusal | null | undefined;
  for (const { route } of candidates(pools, paused, { offer, ask: get.id, exact, amount })) {
    const { receipt, refusal } = await chain.query(
      sells
        ? network.query("swap", { simulate_swap: { offer, amount: `${amount}`, route } })
        : network.query("swap", { simulate_swap_exact_out: { offer, amount_out: `${amount}`, route } }),
    );
    first ??= refusal;
    if (!receipt) continue;
    const pays = { asset: pay, amount: sells ? amount : BigInt(receipt.offer.amount) };
    const gets = { asset: get, amount: sells ? BigInt(receipt.ask.amount) : amount };
    return swapOffer(network, request, { route, pays, gets: [gets], impact: priceImpact(pools, receipt) });
  }
  throw first ? new Refused(first) : new NoRoute(pay, get);
}

/** Gives a simulated swap the limits of a request. With `maxSlip`, it slips by at most that many base units. */
export function swapOffer(
  network: Network,
  request: TradeRequest,
  { route, pays, gets, impact }: Pick<Offer, "route" | "pays" | "gets" | "impact">,
  maxSlip?: bigint,
): Offer {
  const { get, exact = "pay", miner } = request;
  const tolerance = toleranceOf(request);
  const capped = (slip: bigint) => (maxSlip !== undefined && maxSlip < slip ? maxSlip : slip);
  const [maxPaid, least] = [{ ...pays }, { asset: get, amount: amountOf(get, gets) }];
  if (exact === "get") maxPaid.amount += capped(maxIn(pays.amount, tolerance) - pays.amount);
  else least.amount -= capped(least.amount - minOut(least.amount, tolerance));
  const limits = { route, pays: maxPaid, gets: least, exact, miner };
  const calls: Calls = (deadline) => [swapCall(network, limits, { tolerance: 0n, deadline })];
  return { way: "swap", pays, gets, maxPaid, minReceived: [least], route, impact, calls };
}
