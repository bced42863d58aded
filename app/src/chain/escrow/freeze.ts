// Finds out whether a coin's issuer has paused it or blacklisted the escrow account. Neither changes a balance, so this
// simulates a send of one base unit from the escrow to itself, which needs no key and no fee.

import { type Network, type Query, QueryFailed, type Rpc, runQuery } from "mars-sdk";
import { decodeFields, encodeFields, fromHex } from "mars-sdk/wire";
import { failure } from "../../wallet/failure";
import { askEach, issuerOf } from "./issuer";
import { latestBlocks } from "./moment";
import type { Source } from "./source";
import { failedThere, Unchecked } from "./unchecked";

export type Freeze = { source: Source; frozen: boolean };

/** Frozen if any listed node says so. Fails with `Unchecked`. It is apart from `checkEscrow`, so neither hides the other. */
export async function checkFreeze(here: Rpc, network: Network, voucher: string): Promise<Freeze> {
  const { source, account, nodes } = await issuerOf(here, network, voucher);
  return new Promise((resolve, reject) => {
    // A node that hangs must not hold back the warning of another.
    const probe = async (there: Rpc): Promise<void> => {
      await latestBlocks(here, there, source.chainId);
      if (await isRefused(there, account, source.denom)) resolve({ source, frozen: true });
    };
    askEach(nodes, probe).then(() => resolve({ source, frozen: false }), reject);
  });
}

async function isRefused(there: Rpc, account: string, denom: string): Promise<boolean> {
  try {
    await runQuery(there, selfSend(account, denom));
    return false;
  } catch (error) {
    if (!(error instanceof QueryFailed)) return failedThere(error);
    if (failure(error).kind === "blocked by issuer") return true;
    throw new Unchecked("unsimulated", error);
  }
}

const message = (...fields: (string | Uint8Array)[]): Uint8Array => fromHex(encodeFields(...fields));

/** One signer in direct mode, without a key and at sequence 0, where an escrow stays; and an empty fee. */
const AUTH_INFO = fromHex("0a0612040a0208011200");
const NO_SIGNATURE = "";
/** A `SimulateRequest` has only field 2, so the tag of field 1 is replaced. */
const asRequest = (tx: Uint8Array): string => `12${encodeFields(tx).slice(2)}`;

/** Encoded here, because the package's `simulate` would load CosmJS for every visitor. */
export function selfSend(account: string, denom: string): Query<void> {
  const send = message("/cosmos.bank.v1beta1.MsgSend", message(account, account, message(denom, "1")));
  const data = asRequest(message(message(send), AUTH_INFO, NO_SIGNATURE));
  return {
    key: data,
    path: "/cosmos.tx.v1beta1.Service/Simulate",
    data,
    read(bytes) {
      if (!decodeFields(bytes).has(1)) throw new Error("the simulation reports no gas");
    },
    shownAs: { message: "simulate" },
  };
}
