// An exchange as data: its preview by the contracts, and the messages to sign. One form shows them all.

import type { Asset, Network } from "../chain/network";
import { bankBalances, contractQuery, mapQuery, type Query } from "../chain/query";
import type { Refusal, Simulation } from "../chain/refusal";
import { encodeMessage } from "../chain/wire";
import type { Call, Message } from "../wallet/sign";

/** An amount of an asset, in base units. */
export type AssetAmount = { asset: Asset; amount: bigint };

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

export type Preview = { outcome?: Outcome; refusal?: Refusal };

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
  /** The slippage tolerance cannot be chosen. */
  fixedTolerance?: boolean;
  /** What the account can pay, where that is not its balance. */
  available?: (address: string) => Query<bigint>;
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

/** The minimum to accept, rounded down. */
export const minOut = (amount: bigint, tolerance: bigint) => amount - (amount * tolerance) / 10_000n;
/** The maximum to pay, rounded up. */
export const maxIn = (amount: bigint, tolerance: bigint) => amount + (amount * tolerance + 9_999n) / 10_000n;

export function balance(address: string, { id }: Asset): Query<bigint> {
  if ("native" in id) return mapQuery(bankBalances(address), (all) => all.get(id.native) ?? 0n);
  const question = contractQuery<{ balance: string }>(id.cw20, { balance: { address } });
  return mapQuery(question, (answer) => BigInt(answer.balance));
}

/** Pays a contract: coins are sent along with `native`, cw20 tokens carry `hook`, often the same message. */
export function pay(
  contract: string,
  { asset, amount }: AssetAmount,
  native: object,
  hook: object = native,
): Call {
  const units = amount.toString();
  if ("native" in asset.id) {
    return { contract, msg: native, funds: [{ denom: asset.id.native, amount: units }] };
  }
  return { contract: asset.id.cw20, msg: { send: { contract, amount: units, msg: encodeMessage(hook) } } };
}

/** The assets that the treasury accepts. */
export function acceptedAssets(network: Network, assets: { asset: Asset["id"]; listed: boolean }[]): Asset[] {
  return assets.filter((each) => each.listed).map((each) => network.assetOf(each.asset));
}
