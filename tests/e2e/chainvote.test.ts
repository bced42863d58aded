// The treasury and a delegator vote in the chain's own governance as the MarsDAO decides. Only wasmd has
// a governance module, so the embedded chain can neither run nor replay this.

import assert from "node:assert/strict";
import { copyFileSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { after, test } from "node:test";

import { QueryClient, setupGovExtension } from "@cosmjs/stargate";
import { Comet38Client } from "@cosmjs/tendermint-rpc";
import { TextProposal, VoteOption } from "cosmjs-types/cosmos/gov/v1beta1/gov";

import * as chain from "./chain.ts";
import { decide, enact, withVotes } from "./dao.ts";
import { due, once } from "./keeper.ts";
import { home, output, result } from "./marsd.ts";
import * as protocol from "./protocol.ts";

const voter = chain.address("voter");

after(chain.disconnect);

async function submitToChain(): Promise<number> {
  const client = await chain.connect("voter");
  const content = {
    typeUrl: "/cosmos.gov.v1beta1.TextProposal",
    value: TextProposal.encode({ title: "A text", description: "To be decided on" }).finish(),
  };
  const submit = {
    typeUrl: "/cosmos.gov.v1beta1.MsgSubmitProposal",
    value: { content, proposer: voter, initialDeposit: [{ denom: chain.feeDenom, amount: "10000000" }] },
  };
  const { code, events } = await client.signAndBroadcast(voter, [submit], 2);
  assert.equal(code, 0);
  client.disconnect();
  const submitted = events.find(({ type }) => type === "submit_proposal");
  return Number(submitted?.attributes.find(({ key }) => key === "proposal_id")?.value);
}

test("the treasury votes in the chain's governance", async () => {
  const proposal = await submitToChain();
  const vote = { vote_chain: { proposal, option: "yes" } };
  await decide("Vote in the chain's governance", { contractAddress: protocol.treasury, msg: vote });

  const comet = await Comet38Client.connect(chain.rpc);
  const { gov } = QueryClient.withExtensions(comet, setupGovExtension);
  const { vote: cast } = await gov.vote(proposal, protocol.treasury);
  comet.disconnect();
  assert.equal(cast?.voter, protocol.treasury);
  assert.deepEqual(cast?.options, [{ option: VoteOption.VOTE_OPTION_YES, weight: "1000000000000000000" }]);
});

test("the keeper votes for a bond that the DAO has created, and again when the DAO decides otherwise", async () => {
  const [network, file] = [join(home, "with-delegator.json"), join(home, "proposal.toml")];
  copyFileSync(chain.networkFile, network);
  async function pass(template: string, edit: (text: string) => string): Promise<void> {
    writeFileSync(file, edit(await output("tx", "gov", "template", template)));
    const propose = ["tx", "gov", "propose", file, "--from", "voter", "--network", network];
    await enact((await result<{ receipt: { proposal: string } }>(...propose)).receipt.proposal);
  }
  const { code_id } = JSON.parse(readFileSync(network, "utf8")).mars.codes.delegator;
  await withVotes();
  await pass("delegator", (text) =>
    text
      .replace("code_id = 1", `code_id = ${code_id}`)
      .replace(/^home = .*/m, `home = "${protocol.governance}"`)
      .replace("denom-of-the-asset", chain.feeDenom)
      .replace(/^venue = .*/m, "venue = { chain = {} }"),
  );
  await output("network", "update", "--network", network);

  const proposal = await submitToChain();
  const ballot = async () =>
    (await result<{ ballots: unknown[] }>("query", "delegator", "show", "delegator-name")).ballots.at(-1);
  await once("vote");
  assert.deepEqual(await ballot(), { proposal, option: "no", counted: true });
  assert.deepEqual(await due("vote"), []);

  const approve = (id: number) =>
    pass("delegator-vote", (text) =>
      text.replaceAll('"bond"', '"delegator-name"').replaceAll("proposal = 1", `proposal = ${id}`),
    );
  await assert.rejects(approve(proposal + 1), /inactive proposal/);
  await approve(proposal);
  assert.deepEqual(await ballot(), { proposal, option: "yes", counted: true });

  const contractAddress = JSON.parse(readFileSync(network, "utf8")).mars.contracts["delegator-name"].address;
  await decide("Abstain", { contractAddress, msg: { decide: { proposal, option: "abstain" } } });
  assert.deepEqual(await ballot(), { proposal, option: "abstain", counted: false });
  await once("vote");
  assert.deepEqual(await ballot(), { proposal, option: "abstain", counted: true });

  const had = await chain.coins(protocol.governance, chain.feeDenom);
  await output("tx", "bank", "send", "delegator-name", "20MARS", "--from", "voter", "--network", network);
  await once("reclaim");
  assert.equal(await chain.coins(protocol.governance, chain.feeDenom), had + 20_000_000n);
});
