// An exchange as data: its preview by the contracts, and the messages to sign. One form shows them all.

import {
  type Asset,
  type AssetAmount,
  type Message,
  mapQuery,
  type Network,
  type Query,
  type Refusal,
  type Simulation,
} from "mars-sdk";

import type { Live } from "../chain/live";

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

/** What would happen at the block that is shown. */
export type Outcome = {
  pays: AssetAmount[];
  gets: AssetAmount[];
  facts: Fact[];
  /** Shown above the button; a severe one must be confirmed first. */
  warning?: { text: string; severe: boolean } | undefined;
  /** Text of the button, where it says more than the verb and the amount. */
  label?: string;
  calls(deadline: number): Message[];
};

export type Preview = {
  outcome?: Outcome;
  refusal?: Refusal;
  /** For a paused swap route: an estimate of the amount that was not entered. */
  ifUnpaused?: bigint | undefined;
};

export type Exchange = {
  verb: string;
  /** Label of the amount to pay, where nothing is paid away. */
  payLabel?: string;
  /** What must be entered elsewhere first; the text of the button until then. */
  missing?: string;
  pays: Asset[];
  gets: Asset[];
  /** Whether the amount to receive can be entered as well. */
  exactOut?: boolean;
  /** It has limits in dollars, so Max asks the contract how much of an asset fits. */
  capped?: boolean;
  /** The slippage tolerance cannot be chosen. */
  fixedTolerance?: boolean;
  /** What the account can pay, where that is not its balance. */
  available?: (address: string) => Query<bigint>;
  /** The chain that answers the previews, where it is not the one on which the transaction is signed. */
  quotedBy?: Live;
  /** The result goes to another chain, so the balance here does not grow. */
  getsElsewhere?: boolean;
  /** Simulations by the contracts. `best` chooses among those that succeed; without it the first one is used. */
  previews(typed: Input): Query<Preview>[];
  best?: (outcomes: Outcome[], typed: Input) => Outcome | undefined;
};

/** A contract's simulation as a preview. */
export const preview = <R>(question: Query<Simulation<R>>, read: (receipt: R) => Outcome) =>
  mapQuery(question, ({ receipt, refusal }): Preview => {
    if (receipt) return { outcome: read(receipt) };
    return refusal ? { refusal } : {};
  });

/** The assets that the treasury accepts. */
export function acceptedAssets(network: Network, assets: { asset: Asset["id"]; listed: boolean }[]): Asset[] {
  return assets.filter((each) => each.listed).map((each) => network.assetOf(each.asset));
}
