// The bad days, and what is true on each. The rules are those of docs/protocol/, not the clients' code.

import type { LoanHealth, PriceStatus, Warning, Way } from "mars-sdk";

import { CALM, DAY, type Prices, type Production } from "./production";

export type Day = {
  name: string;
  begin?(production: Production): Promise<unknown>;
  /** The seconds between `begin` and the block that the clients see. */
  silence: number;
  /** What the feeders last reported, or the oracle assumes. */
  prices: Prices;
  status: PriceStatus;
  risk: LoanHealth["risk"];
  /** The exit's fee, and the prices at which the treasury counts its assets. */
  exit: { fee: number; USDC: number; BTC: number };
  /** About an exit. */
  warnings: Warning[];
  /** How 440,000 USDC become USDM with default settings, or the code of the treasury's refusal. */
  purchase: { way: Way } | { refusal: string; fits?: number };
  /** Whether the first page and Portfolio must link to the exit. */
  alarming: boolean;
  /** Whether the app must warn that USDM follows USDC. */
  followsUsdc?: true;
};

const USUAL: Omit<Day, "name"> = {
  silence: 1,
  prices: CALM,
  status: "current",
  risk: "safe",
  // A volatile asset has a margin of 2%.
  exit: { fee: 0.0005, USDC: 1, BTC: 61_200 },
  warnings: [],
  purchase: { way: "mint" },
  alarming: true,
};

const UNPRICED: Omit<Day, "name"> = {
  ...USUAL,
  status: "stale",
  risk: "unknown",
  warnings: ["stale"],
  purchase: { refusal: "no_price" },
};

const CRASH = { ...CALM, BTC: 42_000 };
// XMS trades against USDC, and falls with it.
const DEPEG = { ...CALM, USDC: 0.9, XMS: 0.225 };

const LATE: Day = { ...UNPRICED, name: "late prices", silence: 180 };
const ALL_PAUSED: Day = {
  ...UNPRICED,
  name: "everything paused",
  begin: ({ tx }) => tx("pause-all --stop-liquidations", "guardian"),
  status: "paused",
  purchase: { refusal: "paused" },
};
const RECOVERY: Day = {
  ...USUAL,
  name: "a recovery",
  begin: ({ decree }) => decree({ declare_recovery: {} }),
  exit: { fee: 0, USDC: 1, BTC: 60_000 },
  purchase: { refusal: "recovery" },
};

/** No report affects an exit while USDC at a fixed price is the only backing. */
const UNAFFECTED = { status: "current", warnings: [], alarming: false } satisfies Partial<Day>;

const STAGE_1: Day[] = [
  { ...LATE, ...UNAFFECTED },
  { ...ALL_PAUSED, followsUsdc: true },
  {
    ...USUAL,
    ...UNAFFECTED,
    name: "a depeg",
    // The chain sees only the guard's pauses.
    async begin({ tx }) {
      for (const name of ["USDC", "redeem", "settle"]) await tx(`treasury pause ${name}`, "guardian");
    },
    purchase: { refusal: "paused" },
    followsUsdc: true,
  },
  RECOVERY,
];

const STAGE_2: Day[] = [
  LATE,
  ALL_PAUSED,
  {
    ...USUAL,
    name: "a crash behind the speed limit",
    begin: (production) => production.pass(30, CRASH),
    prices: CRASH,
    status: "held",
    risk: "below",
    warnings: ["loss", "held"],
  },
  {
    ...USUAL,
    name: "a depeg",
    async begin(production) {
      // Until the speed limit has caught up, so that the reserve pays the shortfall.
      for (let report = 0; report < 9; report++) await production.pass(100, DEPEG);
    },
    prices: DEPEG,
    exit: { ...USUAL.exit, USDC: 0.9 },
    // The pool still trades near par.
    purchase: { way: "swap" },
  },
  {
    ...USUAL,
    name: "a full mint limit",
    begin: ({ tx }) => tx("treasury mint 999000USDC"),
    purchase: { refusal: "mint_limit", fits: 1_000 },
    alarming: false,
  },
  RECOVERY,
  { ...UNPRICED, name: "the first block after a halt of a week", silence: 7 * DAY },
];

export const DAYS = { 1: STAGE_1, 2: STAGE_2 };

/** In whole tokens: what the treasury's account holds, and all USDM. */
export type Books = { USDC: number; BTC: number; supply: number };

export const assetsAt = (books: Books, prices: Omit<Prices, "XMS">): number =>
  books.USDC * prices.USDC + books.BTC * prices.BTC;

/** The dollars that an exit pays for one USDM: a share of the assets, and XMS for a shortfall. */
export function exitRate({ exit, prices }: Day, books: Books): number {
  const counted = assetsAt(books, exit);
  const shortfall = Math.max(0, books.supply - counted);
  return ((1 - exit.fee) * (assetsAt(books, prices) + shortfall)) / Math.max(books.supply, counted);
}
