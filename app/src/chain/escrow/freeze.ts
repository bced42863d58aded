// Finds out whether a coin's issuer has paused it or blacklisted the escrow account. Neither changes a balance, so this
// simulates a send of one base unit from the escrow to itself, which needs no key and no fee.

import { type Network, type Query, QueryFailed, type Rpc, runQuery } from "mars-sdk";
import { decodeFields, encodeFields, fromHex } from "mars-sdk/wire";
import { failure } from "../../wallet/failure";
import { issuerOf, worstOfNodes } from "./issuer";
import { latestBlocks } from "./moment";
import type { Source } from "./source";
import { failedThere } from "./unchecked";

/** The transfer has `failed` if it was executed, and stopped by something other than the issuer's decision. */
export type Freeze = { source: Source; transfer: keyof typeof SEVERITY };

const SEVERITY = { allowed: 0n, failed: 1n, frozen: 2n };
const askNodes = worstOfNodes<Freeze>(({ transfer }) => SEVERITY[transfer]);

/** The worst that any listed node reports. Fails with `Unchecked`. It is apart from `checkEscrow`, so neither hides the other. */
export async function checkFreeze(here: Rpc, network: Network, voucher: string): Promise<Freeze> {
  const issuer = await issuerOf(here, network, voucher);
  const { source, account } = issuer;
  return new Promise((resolve, reject) => {
    const probe = async (there: Rpc): Promise<Freeze> => {
      await latestBlocks(here, there, source.chainId);
      const found = { source, transfer: await simulate(there, account, source.denom) };
      // A node that hangs must not hold back the warning of another.
      if (found.transfer === "frozen") resolve(found);
      return found;
    };
    askNodes(issuer, probe).then(resolve, reject);
  });
}

async function simulate(there: Rpc, account: string, denom: string): Promise<Freeze["transfer"]> {
  try {
    await runQuery(there, selfSend(account, denom));
    return "allowed";
  } catch (error) {
    if (!(error instanceof QueryFailed)) return failedThere(error);
    if (failure(error).kind === "blocked by issuer") return "frozen";
    return error.message.includes("message index") ? "failed" : failedThere(error);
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
