// Simulates the messages of a plan, and says who rejected them.

import type { EncodeObject } from "@cosmjs/proto-signing";
import type { Account } from "@cosmjs/stargate";

import type { Message } from "../message.js";
import { findRefusal, Refused } from "../refusal.js";
import type { Rpc } from "../rpc.js";
import type { Event } from "../transaction.js";
import { pack } from "./encode.js";
import { WouldFail } from "./errors.js";
import { simulate } from "./simulate.js";

/** Messages that have succeeded in a simulation, with the gas that they used. */
export type Rehearsed = { messages: Message[]; gas: number; events: Event[] };

/** What a transaction carries besides its `Message`s. */
export type Extras = { memo?: string | undefined; appended?: EncodeObject[] | undefined };

/** A simulation that fails with `Refused` if a contract rejects the call, and with `WouldFail` if the chain does. */
export async function rehearse(
  rpc: Rpc,
  { address, sequence }: Account,
  messages: Message[],
  { memo, appended }: Extras,
): Promise<Rehearsed> {
  const result = await simulate(rpc, pack(address, messages, appended), sequence, memo).catch(
    (error: Error) => {
      const refusal = findRefusal(error.message);
      if (refusal !== undefined) throw new Refused(refusal);
      throw /failed to execute message|decoding bech32 failed|memo too large/.test(error.message)
        ? new WouldFail(error.message)
        : error;
    },
  );
  return { messages, ...result };
}
