// Proposals in the chain's own governance, which the operator of mars-0 submits.

import assert from "node:assert/strict";
import { createHash } from "node:crypto";
import { writeFileSync } from "node:fs";
import { join } from "node:path";

import { toBech32 } from "@cosmjs/encoding";

import * as chain from "../../chain.ts";
import * as protocol from "../../protocol.ts";
import { get, home, marsRest, until } from "../control.ts";
import { asOperator, attribute, wasmd } from "../tools.ts";
import { execute, ONE } from "./accounts.ts";

export const NODES = [0, 1, 2, 3];
export const XMS_GAS_PRICE = "0.08uxms";
/** Seconds of the votes on a devnet. */
export const VOTING = 120;
export const EXPEDITED_VOTING = 45;
const DEPOSIT = 5_000_000n * ONE;
const proposals = `${marsRest}/cosmos/gov/v1/proposals`;

/** The account that sends the messages of a passed proposal. */
export const authority = toBech32(
  chain.network.bech32_prefix,
  createHash("sha256").update("gov").digest().subarray(0, 20),
);
export const proposer = await wasmd(0, "keys", "show", "validator", "--address");

interface Proposal {
  status: string;
  expedited: boolean;
}

export const proposal = async (id: number) =>
  (await get<{ proposal: Proposal }>(`${proposals}/${id}`)).proposal;

/** Submits a proposal, and returns its id. */
export async function submit(
  pace: "regular" | "expedited",
  title: string,
  ...messages: object[]
): Promise<number> {
  if ((await chain.coins(proposer, "uxms")) < DEPOSIT) {
    await execute("staker", protocol.xms, { to_coins: { amount: String(DEPOSIT), recipient: proposer } });
  }
  const file = join(home, "proposal.json");
  writeFileSync(
    file,
    JSON.stringify({
      title,
      summary: title,
      messages,
      deposit: `${DEPOSIT}uxms`,
      expedited: pace === "expedited",
    }),
  );
  return Number(
    attribute(
      await asOperator(0, XMS_GAS_PRICE, "gov", "submit-proposal", file),
      "submit_proposal",
      "proposal_id",
    ),
  );
}

export const validatorsVote = (id: number, option: "yes" | "no") =>
  Promise.all(NODES.map((node) => asOperator(node, XMS_GAS_PRICE, "gov", "vote", String(id), option)));

/** The votes so far, rounded to millions of XMS. */
export async function tally(id: number): Promise<{ yes: number; no: number }> {
  const { tally } = await get<{ tally: { yes_count: string; no_count: string } }>(`${proposals}/${id}/tally`);
  return { yes: Math.round(Number(tally.yes_count) / 1e12), no: Math.round(Number(tally.no_count) / 1e12) };
}

export async function endsAs(id: number, status: "PASSED" | "REJECTED"): Promise<void> {
  await until(
    `the end of proposal ${id}`,
    180,
    async () => (await proposal(id)).status !== "PROPOSAL_STATUS_VOTING_PERIOD",
  );
  assert.equal((await proposal(id)).status, `PROPOSAL_STATUS_${status}`);
}
