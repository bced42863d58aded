// Decisions of the MarsDAO, which owns all contracts after the deployment.

import { stakeCall, voteCall } from "mars-sdk";
import { encodeMessage } from "mars-sdk/wire";

import * as chain from "./chain.ts";
import * as clock from "./clock.ts";
import { output } from "./marsd.ts";
import * as protocol from "./protocol.ts";

const voter = chain.address("voter");

interface Proposal {
  status: string;
  /** The end of the vote. */
  ends: number;
  /** The end of the timelock, once it is queued. */
  eta: number | null;
}

export async function proposal(id: string): Promise<Proposal> {
  return chain.reader.queryContractSmart(protocol.governance, { proposal: { proposal: Number(id) } });
}

/** Waits until a proposal has a status. It skips the rest of a vote or a timelock if the chain's time can be moved. */
export async function reached(id: string, status: string): Promise<void> {
  const { ends, eta } = await proposal(id);
  const time = { succeeded: ends, ready: eta }[status];
  if (time && (await clock.canMove())) await clock.moveTo(time);
  await chain.eventually(
    `proposal ${id} to be ${status}`,
    async () => (await proposal(id)).status === status,
  );
}

/** Stakes all XMS of the voter, once, which is enough to pass any proposal. */
let votes: Promise<void> | undefined;
export async function withVotes(): Promise<void> {
  votes ??= lengthenVotes().then(stake);
  await votes;
}

/** A busy machine can miss the deployment's vote of 12 seconds. `reached` skips the rest of this one. */
async function lengthenVotes(): Promise<void> {
  const voting = 120;
  const { params } = await chain.reader.queryContractSmart(protocol.governance, { config: {} });
  if (params.voting >= voting || !(await chain.isEmbedded())) return;
  const update = JSON.stringify({ update_params: { params: { ...params, voting } } });
  await output("dev", "set-balance", "governance", "1MARS");
  await output("tx", "wasm", "execute", protocol.governance, update, "--from", "governance", "--impersonate");
}

async function stake(): Promise<void> {
  const balance = await chain.tokens(voter, protocol.xms);
  if (balance > 0n) {
    const client = await chain.connect("voter");
    const { contract, msg } = stakeCall(chain.mars.network, balance);
    const { height } = await client.execute(voter, contract, msg, chain.gasFactor);
    client.disconnect();
    // A proposal counts the voting power at the previous height.
    await chain.eventually(
      "the block after the stake",
      async () => (await chain.reader.getHeight()) > height,
    );
  }
}

/** Proposes calls of contracts, and enacts them. */
export async function decide(
  title: string,
  ...calls: { contractAddress: string; msg: object }[]
): Promise<void> {
  const messages = calls.map(({ contractAddress, msg }) => ({
    wasm: { execute: { contract_addr: contractAddress, msg: encodeMessage(msg), funds: [] } },
  }));
  await decideMessages(title, messages);
}

/** Proposes any messages of the chain, and enacts them. */
export async function decideMessages(title: string, messages: object[]): Promise<void> {
  await withVotes();
  const client = await chain.connect("voter");
  const propose = { propose: { title, description: title, messages, dry_run: null } };
  const { events } = await client.execute(voter, protocol.governance, propose, chain.gasFactor);
  const created = events.find(({ type }) => type === "wasm-mars_proposal");
  const id = created?.attributes.find(({ key }) => key === "proposal")?.value;
  client.disconnect();
  if (id === undefined) throw new Error(`${title}: no proposal in the events`);
  await enact(id);
}

async function asVoter(msg: object): Promise<void> {
  const client = await chain.connect("voter");
  await client.execute(voter, protocol.governance, msg, chain.gasFactor).finally(() => client.disconnect());
}

/** Votes for a proposal, and waits for the end of the vote. */
export async function pass(id: string): Promise<void> {
  await reached(id, "active");
  await asVoter(voteCall(chain.mars.network, Number(id), "for").msg);
  await reached(id, "succeeded");
}

/** Queues a proposal that has passed, and executes it after the timelock. */
export async function execute(id: string): Promise<void> {
  const at = { proposal: Number(id) };
  await asVoter({ queue: at });
  await reached(id, "ready");
  await asVoter({ execute: at });
}

/** Votes for a proposal, and executes it after the timelock. */
export async function enact(id: string): Promise<void> {
  await pass(id);
  await execute(id);
}
