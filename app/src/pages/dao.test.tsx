import { expect, test } from "vitest";

import { textOf } from "../test/render";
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
    timelock: { seconds: 604_800, reason: "handover" },
  },
});

test("a proposal that only vesting XMS supports is shown as failing", () => {
  const scene = { answers: answers(votes(0, 48)), now };
  expect(textOf(<Dao />, scene)).toContain("Failing: no majority of circulating XMS");
  const text = textOf(<Proposal />, scene);
  expect(text).toContain("Failing: no majority of circulating XMS");
  expect(text).toContain("Circulating XMS: 0 for, 48,000,000 against");
  expect(text).toContain("it waits 7 days , because it can replace code");
});

test("circulating votes are left out where they do not decide", () => {
  const text = textOf(<Proposal />, { answers: answers(null), now });
  expect(text).toContain("Passing");
  expect(text).not.toContain("Circulating");
});
