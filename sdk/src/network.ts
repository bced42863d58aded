import { type AssetAmount, parseUnits } from "./amount.js";
import type { Call } from "./message.js";
import { contractQuery, type Query } from "./query.js";
import type { Contracts } from "./schema/contracts.js";

/** The network file: what `marsd deploy` writes and every client reads. */
export type NetworkFile = {
  chain_id: string;
  chain_name: string;
  /** The name that people see. */
  pretty_name?: string;
  logo_URIs?: { png?: string; svg?: string };
  bech32_prefix: string;
  slip44: number;
  /** The kinds of account keys, like `secp256k1` or `ethsecp256k1`. */
  key_algos?: string[];
  /** `injective` or `ethermint`, if the chain has their type of Ethereum-style key. */
  extra_codecs?: string[];
  network_type?: string;
  fees: {
    fee_tokens: {
      denom: string;
      fixed_min_gas_price?: number;
      low_gas_price?: number;
      average_gas_price?: number;
      high_gas_price?: number;
    }[];
  };
  staking?: { staking_tokens: { denom: string }[] };
  apis: { rpc: { address: string }[]; rest: { address: string }[] };
  assets: {
    base: string;
    symbol: string;
    name: string;
    type_asset?: string;
    address?: string;
    logo_URIs?: { png?: string; svg?: string };
    coingecko_id?: string;
    /** The unit that `symbol` stands for. Default: the largest. */
    display?: string;
    denom_units: { denom: string; exponent: number; aliases?: string[] }[];
  }[];
  mars: {
    contracts: Record<string, { address: string }>;
    /** The denoms of the tokens that are also bank coins, by the names of their contracts. */
    coins?: Record<string, string>;
    /** Whether people keep and are paid in coins; "as_needed": only those who have no other fee coin. */
    convert?: boolean | "as_needed";
    /** Connected chains from which the app offers inbound transfers. */
    chains?: NetworkFile[];
    /** Transfer channels that the app may use, beside those over which listed assets came. */
    channels?: string[];
    /** URLs of the exchange rate sources that the app's till offers. */
    rate_sources?: string[];
    /** Whether this is the chain of `marsd up --demo`, whose history test accounts made. */
    demo?: boolean;
  };
};

/** A coin of the bank module or a cw20 token, as contracts name it. */
export type AssetId = { native: string } | { cw20: string };
export type Asset = {
  id: AssetId;
  key: string;
  symbol: string;
  name: string;
  decimals: number;
  /** The denom of a cw20 token's bank coin, if it has one. Both forms count as one asset. */
  coin?: string;
};

/** A fee coin, with its gas prices in base units. */
export type FeeCoin = { denom: string; minimum: number; low: number; average: number; high: number };

/** An asset as contracts write it in events. */
export const assetKey = (id: AssetId) => ("native" in id ? `native:${id.native}` : `cw20:${id.cw20}`);

/** An asset that the DAO listed. `symbol` is what a cw20 token calls itself. */
export type Listed = { id: AssetId; decimals: number; symbol?: string | undefined };

/** Units that clients print, but that are not assets. */
const RESERVED = ["LP", "USD"];
const LOOK_ALIKES: Record<string, string> = { 0: "o", 1: "l", i: "l", 5: "s", 8: "b" };

/** A unit without case, punctuation and characters that look alike, as marsd compares it. */
const shape = (unit: string) =>
  unit
    .replace(/[^A-Za-z\d]/g, "")
    .toLowerCase()
    .replace(/./g, (each) => LOOK_ALIKES[each] ?? each)
    .replaceAll("rn", "m");

/** The name that an asset claims for whole tokens. A denom will not do, because it names the base unit. */
function claimedSymbol({ id, decimals, symbol }: Listed): string | undefined {
  const micro = "native" in id && decimals === 6 ? /^u([a-z]+)$/.exec(id.native)?.[1] : undefined;
  const own = symbol ?? micro ?? "";
  return /^[A-Za-z]{2,12}$/.test(own) ? own.toUpperCase() : undefined;
}

function unitsOf(asset: Listed): string[] {
  const symbol = claimedSymbol(asset);
  const base = "native" in asset.id ? asset.id.native : symbol && `u${symbol}`;
  return [symbol, base].filter((unit) => unit !== undefined);
}

/** The claimed symbol or else the end of the id, unless it could be mistaken for a unit that is `taken`. */
function symbolOf(asset: Listed, taken: string[]): string {
  const { id } = asset;
  const free = (unit: string) => taken.every((other) => shape(other) !== shape(unit));
  const claimed = claimedSymbol(asset);
  if (claimed !== undefined && unitsOf(asset).every(free)) return claimed;
  const end = `Token-${("native" in id ? id.native : id.cw20).slice(-6)}`;
  return free(end) ? end : assetKey(id);
}

export type ContractName = keyof Contracts;

/** A chain with its assets and contracts. */
export class Network {
  readonly file: NetworkFile;
  readonly assets: Asset[];

  /** `listed` are assets that the chain knows and the file does not. */
  constructor(file: NetworkFile, listed: Listed[] = []) {
    this.file = file;
    this.assets = file.assets.map((asset) => {
      // In the chain registry, coins that were bridged or made by a contract have an address too.
      const cw20 = (asset.type_asset ?? "cw20") === "cw20" ? asset.address : undefined;
      const id = cw20 === undefined ? { native: asset.base } : { cw20 };
      const coin = cw20 !== undefined && file.mars?.coins?.[this.contractAt(cw20) ?? ""];
      const shown = asset.denom_units.find(({ denom }) => denom === asset.display);
      const decimals = shown?.exponent ?? Math.max(...asset.denom_units.map((unit) => unit.exponent));
      return {
        id,
        key: assetKey(id),
        symbol: asset.symbol,
        name: asset.name,
        decimals,
        ...(coin && { coin }),
      };
    });
    const units = file.assets.flatMap((asset) => asset.denom_units);
    for (const asset of listed) {
      const key = assetKey(asset.id);
      const symbol = symbolOf(asset, [
        ...RESERVED,
        ...units.flatMap(({ denom, aliases = [] }) => [denom, ...aliases]),
        ...this.assets.map((other) => other.symbol),
        ...listed.filter((other) => other !== asset).flatMap(unitsOf),
      ]);
      this.assets.push({ id: asset.id, key, symbol, name: key, decimals: asset.decimals });
    }
  }

  get rpcs(): string[] {
    return this.file.apis.rpc.map(({ address }) => address);
  }

  has(contract: string): boolean {
    return this.file.mars?.contracts?.[contract] !== undefined;
  }

  address(contract: ContractName): string {
    const found = this.file.mars.contracts[contract];
    if (found === undefined) throw new Error(`network.json names no contract ${contract}`);
    return found.address;
  }

  /** Name of a contract of the protocol, by its address. */
  contractAt(address: string): string | undefined {
    // The files of other chains have no such section.
    return Object.entries(this.file.mars?.contracts ?? {}).find(([, each]) => each.address === address)?.[0];
  }

  /** A typed query of one of the protocol's contracts. */
  query<C extends ContractName, M extends Contracts[C]["query"] & object>(
    contract: C,
    message: M,
  ): Query<Contracts[C]["answers"][keyof M & keyof Contracts[C]["answers"]]> {
    return contractQuery(this.address(contract), message);
  }

  /** A typed message to one of the protocol's contracts. */
  call<C extends ContractName>(contract: C, msg: Contracts[C]["execute"] & object): Call {
    return { contract: this.address(contract), msg };
  }

  /** Reads `"12.5 USDM"`. Rejects a symbol that several assets share. */
  amount(text: string): AssetAmount {
    const [, number = "", symbol] = /^([\d.]+) ?([A-Za-z]\S*)$/.exec(text) ?? [];
    const [asset, other] = this.assets.filter((each) => each.symbol === symbol);
    if (asset === undefined)
      throw new RangeError(`"${text}" is not an amount of a known asset, like "12.5 USDM"`);
    if (other !== undefined) throw new RangeError(`${symbol} can mean ${asset.key} or ${other.key}`);
    return { asset, amount: parseUnits(number, asset.decimals) };
  }

  /** Whether a string has this chain's prefix and a payload of 20 or 32 bytes. The chain verifies the checksum. */
  isAddress(text: string): boolean {
    const prefix = `${this.file.bech32_prefix}1`;
    const data = text.slice(prefix.length);
    // Bech32 has five bits per character, and a checksum of six characters.
    return text.startsWith(prefix) && [38, 58].includes(data.length) && /^[02-9ac-hj-np-z]+$/.test(data);
  }

  asset(symbol: string): Asset {
    const found = this.assets.find((asset) => asset.symbol === symbol);
    if (found === undefined) throw new Error(`network.json names no asset ${symbol}`);
    return found;
  }

  knownAsset(id: AssetId): Asset | undefined {
    return this.assets.find((asset) => asset.key === assetKey(id));
  }

  /** Finds an asset by its id. An unknown one is counted in base units, with its denom or address as symbol. */
  assetOf(id: AssetId | string): Asset {
    const key = typeof id === "string" ? id : assetKey(id);
    const found = this.assets.find((asset) => asset.key === key);
    if (found !== undefined) return found;
    const name = key.slice(key.indexOf(":") + 1);
    return {
      id: key.startsWith("cw20") ? { cw20: name } : { native: name },
      key,
      symbol: name,
      name,
      decimals: 0,
    };
  }

  /** The asset that a bank coin is shown as: USDM for `uusdm`. */
  assetOfCoin(denom: string): Asset {
    return this.assets.find(({ coin }) => coin === denom) ?? this.assetOf({ native: denom });
  }

  /** The fee coins, in order of preference. Further ones without a price or an asset are left out. */
  get feeCoins(): FeeCoin[] {
    const all = this.file.fees.fee_tokens.flatMap(({ denom, ...fee }, at) => {
      const price = fee.average_gas_price ?? fee.low_gas_price ?? fee.fixed_min_gas_price;
      if (at > 0 && (price === undefined || !this.assets.includes(this.assetOfCoin(denom)))) return [];
      const average = price ?? 0;
      const {
        fixed_min_gas_price: minimum = 0,
        low_gas_price: low = average,
        high_gas_price: high = average,
      } = fee;
      return { denom, minimum, low, average, high };
    });
    if (this.file.mars?.convert !== true) return all;
    const rank = ({ denom }: FeeCoin) => (denom === this.file.mars?.coins?.usdm ? 0 : 1);
    return all.sort((a, b) => rank(a) - rank(b));
  }
}
