// A network with a route to Ethereum, and stand-ins for the nodes of both chains.

import { Network, NodeError, type Querier } from "mars-sdk";
import { type EvmLog, type EvmProvider, localAddress, localWord } from "mars-sdk/hyperlane";
import type { RouteResponse } from "mars-sdk/schema/hyperlane";
import { answered, withCoins } from "./network.js";

export const word = (value: string | number | bigint): string =>
  value.toString(16).replace("0x", "").toLowerCase().padStart(64, "0");

export const ALICE = "mars1q6e7c2lzc5fc6xp9fc98lws9gjaxrdkanftlfe";
export const HOLDER = "0x70997970c51812dc3a010c7d01b50e0d17dc79c8";
export const TOKEN = `0x${"11".repeat(20)}`;
export const MAILBOX = `0x${"22".repeat(20)}`;
export const CONTRACT = "33".repeat(32);
export const HOME = 7777;

const { file } = withCoins();
const hyperlane = { address: localAddress(withCoins(), CONTRACT) };
export const network = new Network({
  ...file,
  mars: { ...file.mars, contracts: { ...file.mars.contracts, hyperlane } },
});

/** It holds 300 USDM, and has 40 left of the 100 that may return in a day. */
export const ETHEREUM: RouteResponse = {
  terms: {
    domain: 1,
    revision: 1,
    name: "ethereum",
    router: word(TOKEN),
    address_bytes: 20,
    tree: word(4),
    validators: ["55".repeat(20)],
    threshold: 1,
    cap: "500000000",
    out: "50000000",
    home: "100000000",
    fee: "500000",
    fee_recipient: ALICE,
  },
  sent: "360000000",
  returned: "60000000",
  escrow: "300000000",
  out: { capacity: "50000000", level: "20000000", updated: 0 },
  home: { capacity: "100000000", level: "40000000", updated: 0 },
  out_paused: false,
  home_paused: false,
};

/** A Mars chain on which no account exists. `answers` are by the name of the query. */
export const marsChain = (route: Partial<RouteResponse> = {}, answers: object = {}): Querier => ({
  async query(query) {
    const [name = ""] = Object.keys(query.shownAs.message as object);
    if (name === "auth") throw new NodeError(`account ${ALICE} not found`);
    const all: Record<string, unknown> = {
      config: { domain: HOME, denom: "uusdm" },
      routes: { time: 0, routes: [{ ...ETHEREUM, ...route }] },
      ...answers,
    };
    return answered(query, all[name]);
  },
});

export const SELECTORS = {
  balanceOf: "0x70a08231",
  hook: "0x7f5a7c7b",
  localDomain: "0x8d3638f4",
  mailbox: "0xd5438eae",
  quoteGasPayment: "0xf2ed8c53",
  requiredHook: "0xd6d08a09",
  routers: "0x2ead72f6",
  totalSupply: "0x18160ddd",
};

/** Ethereum. `answers` are by method, or by selector for `eth_call`. A function gets the first parameter. */
export const evmChain = (answers: object = {}): EvmProvider => ({
  async request({ method, params }) {
    const [first] = params as [{ data: string }];
    const all: Record<string, unknown> = {
      [SELECTORS.balanceOf]: `0x${word(400_000_000)}`,
      [SELECTORS.localDomain]: `0x${word(1)}`,
      [SELECTORS.mailbox]: `0x${word(MAILBOX)}`,
      [SELECTORS.quoteGasPayment]: `0x${word(255)}`,
      [SELECTORS.hook]: `0x${ETHEREUM.terms.tree}`,
      [SELECTORS.requiredHook]: `0x${word(5)}`,
      [SELECTORS.totalSupply]: `0x${word(BigInt(ETHEREUM.escrow))}`,
      [SELECTORS.routers]: `0x${CONTRACT}`,
      ...answers,
    };
    const found = all[method === "eth_call" ? first.data.slice(0, 10) : method];
    return typeof found === "function" ? found(first) : found;
  },
});

/** A return to Alice, with the nonce 9. */
export const returnMessage = (amount: bigint): string =>
  ["03", "00000009", "00000001", word(TOKEN), "00001e61", CONTRACT, localWord(ALICE), word(amount)].join("");

export const dispatchLog = (amount: bigint): EvmLog => ({
  address: MAILBOX,
  topics: ["769f711d20c679153d382254f59892613b58a97cc876b249134ac25c80f9c814", TOKEN, HOME, CONTRACT].map(
    (each) => `0x${word(each)}`,
  ),
  data: `0x${word(32)}${word(141)}${returnMessage(amount).padEnd(320, "0")}`,
});
