import type { Mars } from "mars-sdk";
import type { EvmToken } from "mars-sdk/hyperlane";
import type { RouteResponse } from "mars-sdk/schema/hyperlane";
import type { Address } from "viem";
import type { Chain } from "./chain.ts";
import type { Published } from "./registry.ts";
import type { Report } from "./report.ts";
import type { Subject } from "./subject.ts";

/** What every check works with. */
export type Context = Subject & {
  mars: Mars;
  /** The route in force, if it has this token, as of before the chain's head. */
  current: RouteResponse | undefined;
  homeDomain: number;
  chain: Chain;
  token: Address;
  /** The token as our clients would see it under these terms. */
  client: EvmToken;
  published: Published;
  report: Report;
  usdm(amount: bigint | string): string;
};
