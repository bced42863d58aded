import type { Query } from "mars-sdk";
import { Network, type NetworkFile } from "mars-sdk";
import { encodeFields } from "mars-sdk/wire";

const coin = (base: string, symbol: string, exponent = 6) => ({
  base,
  symbol,
  name: symbol,
  denom_units: [
    { denom: base, exponent: 0 },
    { denom: symbol, exponent },
  ],
});

const contracts = [
  ...["usdm", "xms", "oracle", "treasury", "swap", "staking", "collector", "governance"],
  ...["vesting", "genesis", "sale", "airdrop", "incentives"],
  ...["fixed-income", "membership", "payments", "bridge", "gateway"],
];

/** A network as `marsd deploy` writes it, with addresses that say whose they are. */
export const file: NetworkFile = {
  chain_id: "mars-test-1",
  chain_name: "mars-test",
  bech32_prefix: "mars",
  slip44: 118,
  fees: { fee_tokens: [{ denom: "umars", average_gas_price: 0.03 }] },
  apis: { rpc: [{ address: "http://127.0.0.1:1" }], rest: [{ address: "http://127.0.0.1:2" }] },
  assets: [
    coin("umars", "MARS"),
    coin("uusdc", "USDC"),
    coin("sats", "BTC", 8),
    { ...coin("uusdm", "USDM"), address: "mars1usdm" },
    { ...coin("uxms", "XMS"), address: "mars1xms" },
  ],
  mars: { contracts: Object.fromEntries(contracts.map((name) => [name, { address: `mars1${name}` }])) },
};

export const network = new Network(file);

/** Reads a value as if the chain had answered the query with it. */
export function answered<T>(query: Query<T>, value: unknown): T {
  const hex = encodeFields(JSON.stringify(value));
  return query.read(Uint8Array.from(hex.match(/../g) ?? [], (byte) => Number.parseInt(byte, 16)));
}

/** The same network with USDM and XMS as coins, and USDM for fees. */
export const withCoins = (convert: boolean | "as_needed" = true): Network =>
  new Network({
    ...file,
    fees: { fee_tokens: [...file.fees.fee_tokens, { denom: "uusdm", average_gas_price: 0.02 }] },
    mars: { ...file.mars, coins: { usdm: "uusdm", xms: "uxms" }, convert },
  });
