// Transfers from mars to orbit.

import * as chain from "../chain.ts";
import { output } from "../marsd.ts";
import * as protocol from "../protocol.ts";
import * as orbit from "./orbit.ts";

/** The command that sends an amount to the trader on orbit, or to another address. */
export const transfer = (amount: string, to = orbit.address("trader"), channel = orbit.bridge.channel_id) => [
  "tx",
  "ibc",
  "transfer",
  to,
  amount,
  "--channel",
  channel,
  "--from",
  "trader",
];

export const send = (...args: Parameters<typeof transfer>) => output(...transfer(...args));

/** The trader's USDM on mars. */
export const balance = () => chain.tokens(chain.address("trader"), protocol.usdm);
