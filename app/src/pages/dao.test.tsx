import { expect, test } from "vitest";
import { Route } from "wouter-preact";
import { nestedJson, PROPOSAL_BYTES, wrapped } from "../../../sdk/test/nested";
import { execute } from "../test/messages";
import { textOf } from "../test/render";
import Compose from "./compose";
import Dao from "./dao";
import Proposal from "./proposal";

const now = 1_800_000_000;
const votes = (votesFor: number, against: number) => ({
  votes_for: `${votesFor}000000000000`,
  against: `${against}000000000000`,
  abstain: "0",
});
const proposal = {
  proposal: 1,
  status: "active",
  heavy: false,
  proposer: "mars1ada",
  title: "Remove the admin",
  description: "Why",
  messages: [{ wasm: { clear_admin: { contract_addr: "mars1treasury" } } }],
  tally: votes(100, 48),
  quorum: "100000000000000",
  starts: now - 60,
  ends: now + 60,
  expires: now + 600,
};
const answers = (tally: unknown) => ({
  governance: {
    proposal,
    proposals: { proposals: [proposal] },
    circulating_votes: { tally },
    votes: { votes: [{ voter: "mars1bob", choice: "against", power: "48000000" }] },
    timelock: { seconds: 604_800, reason: "handover" },
  },
});

test("even a light proposal is shown as failing if it needs the stakers and only vesting XMS supports it", () => {
  const scene = { answers: answers(votes(0, 48)), now };
  expect(textOf(<Dao />, scene)).toContain("Failing: no majority of circulating XMS");
  const text = textOf(<Proposal />, scene);
  expect(text).toContain("Failing: no majority of circulating XMS");
  expect(text).toContain("Circulating XMS: 0 for, 48,000,000 against");
  expect(text).toContain("it waits 7 days , so that holders");
});

test("circulating votes are left out where they do not decide", () => {
  const text = textOf(<Proposal />, { answers: answers(null), now });
  expect(text).toContain("Passing");
  expect(text).not.toContain("Circulating");
});

const params = { unbonding: 604_800, buy_back_window: 86_400 };
const patch = execute("governance", {
  patch_params: { contract: "mars1staking", params: { unbonding: 691_200 } },
});
const replace = execute("staking", { update_params: { params: { ...params, buy_back_window: 172_800 } } });

/** The page of proposal `id`, among these. */
function pageOf(id: number, ...all: object[]): string {
  const proposals = all.map((each, at) => ({ ...proposal, proposal: at + 1, ...each }));
  const governance = {
    proposals: { proposals },
    proposal: (query: { proposal: number }) => proposals[query.proposal - 1],
  };
  return textOf(<Route path="/:id" component={Proposal} />, {
    answers: { governance, staking: { config: { params } } },
    now,
    path: `/${id}`,
  });
}

test("only an open proposal is compared with today's parameters, as its earlier messages leave them", () => {
  expect(pageOf(1, { messages: [patch, replace] })).toMatch(/7 days → 8 days .* 8 days → 7 days/);
  for (const status of ["executed", "defeated", "expired"]) {
    const text = pageOf(1, { messages: [patch, replace], status });
    expect(text).toContain("8 days");
    expect(text).not.toContain("→");
  }
});

test("both pages warn when one proposal would undo another", () => {
  const [first, second] = [{ messages: [patch] }, { messages: [replace] }];
  expect(pageOf(1, first, second)).toMatch(/would be undone by proposal 2 .* including Unbonding period\./);
  expect(pageOf(2, first, second)).toContain("would undo proposal 1");
  expect(pageOf(2, first, second)).not.toContain("undone");
  expect(pageOf(2, { ...first, status: "defeated" }, second)).not.toContain("would undo");
});

test("today's values are a change after a patch", () => {
  const messages = [
    execute("governance", { patch_params: { contract: "mars1staking", params: { unbonding: 1_209_600 } } }),
    execute("staking", { update_params: { params } }),
  ];
  expect(pageOf(1, { messages })).toMatch(/7 days → 14 days .* 14 days → 7 days .* 1 of them with the same/);
});

test("a proposal names its proposer and voters, and its effect comes before its description", () => {
  expect(textOf(<Proposal />, { answers: answers(null), now })).toMatch(
    /Proposed by mars1ada What it does .* The proposer's description .* Why .*mars1bob 48 XMS Against/,
  );
});

test("only its proposer can cancel a proposal, and only before the vote", () => {
  const offered = (status: string, address: string) =>
    textOf(<Proposal />, {
      answers: { governance: { proposal: { ...proposal, status } } },
      now,
      address,
    }).includes("Cancel my proposal");
  expect([
    offered("pending", "mars1ada"),
    offered("pending", "mars1bob"),
    offered("active", "mars1ada"),
  ]).toEqual([true, false, false]);
});

test("fee income includes exits where the treasury counts them", () => {
  const page = (fee_income?: object) =>
    textOf(<Dao />, { answers: { treasury: { solvency: { fees_captured: "2000000", fee_income } } }, now });
  expect(page({ exit: "3000000", paid: "0", payable: "5000000" })).toContain(
    "From minting $2.00 From exits $3.00",
  );
  expect(page()).toContain("From minting $2.00 Next payout");
});

/** The page for a new proposal, where the heavy quorum is 10%. */
function preview(quorum: number, heavy: boolean): string {
  const governance = {
    config: { params: { threshold: 25, quorum, heavy_quorum: 1_000 } },
    weight: { heavy, heavy_messages: heavy ? [1] : [] },
  };
  return textOf(<Compose />, { answers: { governance }, now });
}

test.each([
  { quorum: 250, heavy: false, raised: false },
  { quorum: 1_000, heavy: true, raised: false },
  { quorum: 250, heavy: true, raised: true },
])("what a new proposal needs: quorum $quorum, heavy $heavy", ({ quorum, heavy, raised }) => {
  const text = preview(quorum, heavy);
  expect(text).toMatch(/To pass, it needs .* and a majority of the circulating votes/);
  expect(text.includes("Message 1 raises the quorum")).toBe(raised);
});

test("a new proposal tells the proposer's threshold from the quorum", () => {
  expect(preview(250, false)).toContain(
    "To propose, you need the votes of 0.25 % of all XMS. To pass, it needs 2.5 % of all XMS in favor and a majority",
  );
});

/** The page of an open proposal with these messages. */
const pageWith = (messages: unknown[]) =>
  textOf(<Proposal />, {
    answers: { governance: { ...answers(null).governance, proposal: { ...proposal, messages } } },
    now,
  });

test("all 32 messages of a proposal are shown", () => {
  const text = pageWith(
    Array.from({ length: 32 }, (_, at) => execute("payments", { set_fee: { fee: at + 1 } })),
  );
  expect(text.match(/\d+\. Set fee/g)).toHaveLength(32);
  expect(text).toMatch(/32\. Set fee.*0\.32\s?%/);
});

/** Base64 takes a third more, and the call has its own bytes. */
const ROOM = (PROPOSAL_BYTES * 3) / 4 - 200;
const { arrays, objects } = nestedJson(ROOM);
const calling = (inner: string): string =>
  JSON.stringify({ call_dao: { contract: "mars1treasury", msg: btoa(inner) } });
const proposing = (inner: string): string =>
  JSON.stringify({ propose: { title: "", description: "", messages: [execute("governance", inner)] } });

test.each([
  ["arrays", execute("treasury", `{"poke":{"x":${arrays}}}`)],
  ["objects", execute("governance", `{"patch_params":{"contract":"mars1swap","params":${objects}}}`)],
  ["calls", execute("treasury", wrapped("{}", calling, ROOM))],
  ["proposals", execute("governance", wrapped("{}", proposing, ROOM))],
])("a voter is warned of nested %s, and sees the next message and the tally", (_, message) => {
  const text = pageWith([message, execute("payments", { set_fee: { fee: 1 } })]);
  expect(text).toMatch(
    /This cannot be decoded. It is nested too deeply\..* 2\. Set fee .* Against 48,000,000/,
  );
});
