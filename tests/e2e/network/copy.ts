// `marsd query gov rehearse` copies a real node, through nginx and within its limits. `make test-network` runs this.

import assert from "node:assert/strict";
import { join } from "node:path";
import { after, before, type TestContext, test } from "node:test";
import { isDeepStrictEqual } from "node:util";

import * as chain from "../chain.ts";
import { exit, marsd } from "../marsd.ts";
import * as protocol from "../protocol.ts";
import { file, height, home, network, run, until } from "./control.ts";
import * as nginx from "./copy/nginx.ts";
import { askCopy, askNode, type Question, schemaQuestions } from "./copy/queries.ts";
import { addState, feed, HOLDERS, holder, PROPOSALS } from "./copy/state.ts";
import { ONE } from "./mars-chain/accounts.ts";

const MAX_REQUESTS = 300;
const MIN_EQUAL_ANSWERS = 210;
/** Only a query that needs staking, IBC or the chain's governance may be listed here. */
const EXCEPTIONS = ["bond holdings"];

interface Report {
  verdict: string;
  not_rehearsed: { subject: string; found: string }[];
}

async function restartNode(...flags: string[]): Promise<void> {
  await network("down");
  await network("start", "mars-0", ...flags);
}

/** A block that has fresh prices, and that the node has executed. */
async function pricedBlock(): Promise<number> {
  await feed();
  const block = await height();
  await chain.catchUp(0);
  return block;
}

const rehearse = (proposal: number, ...flags: string[]) =>
  marsd(["query", "gov", "rehearse", String(proposal), "--node", nginx.url, ...flags]);

/** The report of a rehearsal that must succeed within the bound on requests. */
async function measuredReport(t: TestContext, proposal: number): Promise<Report> {
  await pricedBlock();
  await nginx.takeStatuses();
  const start = Date.now();
  const { status, stdout, stderr } = await rehearse(proposal, "--output", "json");
  const seconds = ((Date.now() - start) / 1000).toFixed(1);
  const statuses = await nginx.takeStatuses();
  t.diagnostic(`${statuses.length} requests in ${seconds} s; the goal is 30 s on idle cores`);
  assert.equal(status, exit.success, stdout + stderr);
  assert.deepEqual(new Set(statuses), new Set([200]));
  assert.ok(statuses.length <= MAX_REQUESTS, `${statuses.length} requests`);
  return JSON.parse(stdout);
}

const balance = (index: number): Question => ({
  name: `holder ${index}`,
  address: protocol.xms,
  message: { balance: { address: holder(index) } },
});

before(async () => {
  await addState();
  // Only now, because such a node refuses to simulate the holders' large transactions.
  const env = { ...process.env, PATH: `${file("engine/bin")}:${process.env["PATH"]}` };
  await run(join(home, "launch/configure-node"), [join(home, "mars-0"), "--proxied"], { env });
  await restartNode();
  await nginx.start();
});
after(nginx.stop);
after(chain.disconnect);

test("the copy answers the contracts' queries as the node does", async (t) => {
  const block = await pricedBlock();
  const questions = await schemaQuestions(block);
  const copied = await askCopy(questions, block);
  const equal = { answers: 0, refusals: 0 };
  const different: string[] = [];
  for (const [index, question] of questions.entries()) {
    const [node, copy] = [await askNode(question, block), copied[index]];
    if (isDeepStrictEqual(node, copy)) equal["data" in node ? "answers" : "refusals"]++;
    else {
      different.push(question.name);
      t.diagnostic(`${question.name}: ${JSON.stringify({ node, copy })}`);
    }
  }
  t.diagnostic(
    `of ${questions.length} queries, ${equal.answers} answers and ${equal.refusals} refusals are equal`,
  );
  assert.deepEqual(different.sort(), EXCEPTIONS);
  assert.ok(equal.answers >= MIN_EQUAL_ANSWERS, `only ${equal.answers} equal answers`);
});

test("the copy has the tokens of every holder", async () => {
  const questions = Array.from({ length: HOLDERS }, (_, index) => balance(index));
  for (const answer of await askCopy(questions, await pricedBlock())) {
    assert.deepEqual(answer, { data: { balance: String(ONE) } });
  }
});

test("a sound change of a parameter does no harm", async (t) => {
  const report = await measuredReport(t, PROPOSALS.params);
  assert.equal(report.verdict, "no_harm_found", JSON.stringify(report));
});

test("a sound proposal for the bond is incomplete, and has the node's simulation", async (t) => {
  const { verdict, not_rehearsed } = await measuredReport(t, PROPOSALS.unstake);
  assert.equal(verdict, "incomplete");
  assert.deepEqual(
    not_rehearsed.map(({ subject }) => subject),
    ["message 1", "the node's simulation of today"],
  );
  const [message, simulation] = not_rehearsed;
  assert.match(message?.found ?? "", /a module that the copy lacks/);
  assert.match(simulation?.found ?? "", /the message succeeds/);
});

// Last, because the node then keeps too few blocks for a copy.
test("a pruned height gives an error and no report", async () => {
  const block = await pricedBlock();
  await restartNode("--pruning", "everything");
  await until("the pruning", 180, async () => "error" in (await askNode(balance(0), block)));
  const { status, stdout, stderr } = await rehearse(PROPOSALS.params, "--height", String(block));
  assert.match(
    stderr,
    new RegExp(`the node has pruned the state of block ${block}, so nothing was rehearsed`),
  );
  assert.deepEqual({ status, stdout }, { status: exit.notFound, stdout: "" });
});
