// An exchange as data: its preview by the contracts, and the messages to sign. One form shows them all.

import type { Deal, TradeRequest, Way } from "mars-sdk";
import {
  type Asset,
  type AssetAmount,
  type Message,
  mapQuery,
  type Network,
  type Querier,
  type Query,
  type Refusal,
  type Simulation,
} from "mars-sdk";

/** What was entered, and into which field. */
export type Input = {
  side: "pay" | "get";
  amount: bigint;
  pay: Asset;
  get: Asset;
  /** How much worse than shown the result may be, in basis points. */
  tolerance: bigint;
};

export type Fact = {
  name: string;
  value: string;
  /** The same the other way round, after a click. */
  inverted?: string;
  /** The query that the value comes from. */
  source?: Query<unknown>;
};

/**
 * In basis points: the price impact, the loss at the oracle's prices, the parts with no price or an old one, the
 * loss of an exit that forfeits assets, and the part that may not be able to return to its issuer.
 */
export type Losses = {
  impact?: bigint;
  oracle?: bigint;
  unpriced?: bigint;
  stale?: bigint;
  forfeit?: bigint;
  stranded?: bigint;
  /** Beside `stranded`, so that consent to a small shortfall does not cover a freeze. */
  frozen?: bigint;
};

/** What somebody agrees to by signing. */
export type Terms = {
  /** Replaces "You pay". */
  payLabel?: string | undefined;
  /** Replaces "You get". */
  getLabel?: string | undefined;
  /** The address of a picture of what is bought. */
  picture?: string | undefined;
  pays: AssetAmount[];
  gets: AssetAmount[];
  facts: Fact[];
  /** A voucher that is sent back to the chain from which it came. */
  returns?: Asset | undefined;
  /** That of the transaction. One of the facts must show it. */
  memo?: string;
  /** The amounts among the facts that follow the market, so that a review notices when they move. */
  quoted?: bigint[];
  /** For the treasury's own simulation: what the package is to appraise. */
  deal?: Deal;
  /** The quote came with dollar values, and `warning` accounts for them. */
  valued?: boolean;
  /** For a deposit of liquidity: the curve along which arbitrage moves its pool to the oracle's prices. */
  curve?: "constant product" | "stable";
  /** The way of an order for the gateway. Rehearsing a transfer cannot show that this way has closed. */
  order?: Way | undefined;
  /** What is received can grow with every block, which is no reason for another review. */
  accrues?: boolean;
  /** The denoms whose escrows `warning` accounts for. A review keeps probing them for a freeze. */
  vouchers?: string[];
  /** Says which of them could not be probed. Unlike a warning, it never calls for another review. */
  unchecked?: string | undefined;
  /** Shown above the button; a severe one must be confirmed first, for its `losses`. */
  warning?: { text: string; severe: boolean; losses?: Losses } | undefined;
};

/** What would happen at the block that is shown. */
export type Outcome = Terms & {
  /** The part of the payment that waits in the redemption queue. */
  waits?: AssetAmount[];
  /** It pays at least what it shows or fails, so no slippage tolerance applies. */
  exact?: boolean;
  /** Text of the button, where it says more than the verb and the amount. */
  label?: string;
  calls(deadline: number): Message[];
};

export type Preview = {
  outcome?: Outcome;
  refusal?: Refusal | undefined;
  /** What to do about `refusal`, where the action knows better than its code. */
  advice?: string;
  /** Set where the user can choose among several. */
  way?: Way;
  /** The package chooses it. */
  best?: boolean;
  /** The payment that the treasury still takes, if it refuses this one. */
  fits?: AssetAmount;
  /** Pools connect the assets, but hold too little. */
  tooLarge?: boolean;
};

/** A trade that the package quotes, and how its quotes become previews. */
export type Trading<Q> = {
  /** Tells its quotes from other answers to the same request. */
  name: string;
  request(typed: Input): TradeRequest | undefined;
  quote(chain: Querier, network: Network, request: TradeRequest): Promise<Q>;
  read(quotes: Q, typed: Input): Preview[];
};

export type Exchange = {
  verb: string;
  /** Label of the amount to pay, where nothing is paid away. */
  payLabel?: string;
  /** What must be entered elsewhere first; the text of the button until then. */
  missing?: string;
  /** Applies to every amount, so it is shown before one is entered. */
  warning?: Terms["warning"];
  pays: Asset[];
  gets: Asset[];
  /** Whether the amount to receive can be entered as well. */
  exactOut?: boolean;
  /** Whether Max lowers a payment that is refused. By default it does. */
  capped?: (whole: Input, chain: Querier) => Promise<boolean>;
  /** The action takes no more than this. */
  most?: bigint;
  /** What is paid beside the amount, in the same asset. */
  surcharge?: bigint;
  /** The form opens with this amount to pay. */
  start?: bigint | undefined;
  /** What is received does not go to the wallet. Replaces "You get". */
  getLabel?: string | undefined;
  /** Max keeps the fee for this much gas, instead of that for the largest transaction. */
  gas?: number;
  /** What is received should be worth what is paid. The form warns if it is not. */
  atPar?: boolean;
  /** The slippage tolerance cannot be chosen. */
  fixedTolerance?: boolean;
  /** What the account can pay, where that is not its balance. */
  available?: (address: string) => Query<bigint>;
  /** Simulations by the contracts. The first that succeeds is used. */
  previews(typed: Input): Query<Preview>[];
  /** Its previews come before the others. */
  trade?: Trading<unknown>;
  /** Where previews name their way: the one that the user chose instead of the best. */
  choice?: { way: Way | undefined; choose(way: Way | undefined): void };
};

/** A contract's simulation as a preview. `minimum` tells whoever entered too little what the action takes. */
export const preview = <R>(question: Query<Simulation<R>>, read: (receipt: R) => Outcome, minimum?: string) =>
  mapQuery(question, ({ receipt, refusal }): Preview => {
    if (receipt) return { outcome: read(receipt) };
    return refusal ? { refusal, ...(minimum && refusal.code === "too_small" && { advice: minimum }) } : {};
  });

/** The assets that the treasury accepts. */
export function acceptedAssets(network: Network, assets: { asset: Asset["id"]; listed: boolean }[]): Asset[] {
  return assets.filter((each) => each.listed).map((each) => network.assetOf(each.asset));
}
