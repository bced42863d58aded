import type { Querier } from "mars-sdk";
import type { ProposalSummary } from "mars-sdk/schema/governance";
import { expect, test } from "vitest";
import { readPauses } from "../chain/pauses";
import { network } from "../test/network";
import { textOf } from "../test/render";
import Alerts, { Banner } from "./alerts";

const now = Date.UTC(2027, 0, 10, 12) / 1_000;
const banner = (proposal: object, clocks = {}) =>
  textOf(
    <Banner
      proposals={[{ proposal: 3, title: "New code", eta: now + 7 * 86_400, ...proposal } as ProposalSummary]}
      pauses={[]}
      incomplete={false}
      recovery={{ claims_open: false, clocks }}
    />,
    { answers: {}, now },
  );

test("a queued heavy proposal is announced, and no other", () => {
  expect(banner({ heavy: true, status: "queued" })).toMatch(
    /proposal 3.*New code.* from 17 Jan.*The exit is open/,
  );
  expect(banner({ heavy: false, status: "queued" })).toBe("");
  expect(banner({ heavy: true, status: "executed" })).toBe("");
});

test("a recovery timer is announced with its earliest end", () => {
  expect(banner({}, { depeg: { since: now, closings: 1 } })).toMatch(
    /below \$0\.95.* 11 Jan.*The exit is open/,
  );
});

test("a failed query hides no other pause, and is reported", async () => {
  const query = async ({ key }: { key: string }) => {
    if (!key.startsWith(network.address("treasury"))) throw new Error("out of gas");
    return { pauses: [{ switch: "mint", paused: true, state: {} }] };
  };
  expect(await readPauses({ query } as Querier, network, now)).toEqual({
    found: [{ what: "minting" }],
    incomplete: true,
  });
  const answers = { treasury: { recovery: new Error("out of gas") } };
  expect(textOf(<Alerts />, { answers, now })).toContain("Some checks failed");
});
