import type { Querier } from "mars-sdk";
import type { ProposalSummary } from "mars-sdk/schema/governance";
import { expect, test } from "vitest";
import type { ChainProposal } from "../chain/modules";
import { readPauses } from "../chain/pauses";
import { network } from "../test/network";
import { fixedPrice, inspection, oracleOf } from "../test/oracle";
import { markupOf, textOf } from "../test/render";
import { treasury } from "../test/treasury";
import Alerts, { Banner } from "./alerts";

const now = Date.UTC(2027, 0, 10, 12) / 1_000;
const banner = (proposal: object, clocks = {}, votes: ChainProposal[] = []) =>
  textOf(
    <Banner
      votes={votes}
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

test("a vote of the chain on the protocol's contracts cannot be buried under others", () => {
  const vote = (id: number, ...contracts: string[]) => ({
    id,
    title: "Routine",
    ends: now + 86_400,
    contracts,
  });
  expect(banner({}, {}, [vote(1), vote(2), vote(3, "treasury")])).toMatch(
    /^ The chain is voting on proposal 3.*11 Jan.*contracts: treasury.*More votes: 1.*The exit is open/,
  );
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

test.each([
  ["treasury", "uusdc", "fixed", true],
  ["oracle", "uusdc", "fixed", true],
  ["treasury", "uusdc", "reported", false],
  ["oracle", "sats", "fixed", false],
] as const)("the %s pauses %s, whose price is %s: warning %s", async (contract, native, source, warns) => {
  const asset = { native };
  const query = async ({ key }: { key: string }) =>
    key.startsWith(network.address(contract))
      ? {
          pauses: [{ switch: { asset }, paused: true, state: {} }],
          sources: [{ asset, switch: { pause: {} } }],
        }
      : { pauses: [], sources: [] };
  const { found } = await readPauses({ query } as Querier, network, now);
  const price = source === "fixed" ? fixedPrice() : inspection("1");
  const text = textOf(
    <Banner votes={[]} proposals={[]} pauses={found} incomplete={false} recovery={undefined} />,
    {
      answers: { treasury, oracle: oracleOf({ USDC: price, BTC: price }) },
      now,
    },
  );
  expect(text.includes("USDM follows")).toBe(warns);
});

test("older contracts get one notice, which says how to upgrade them", () => {
  const page = (older: string[]) =>
    markupOf(<Alerts />, { answers: {}, loads: { "older contracts": older }, now });
  expect(page(["oracle", "swap"])).toMatch(
    /runs older contracts.*href="\/manual\/operate\/upgrade#upgrade-the-contracts".*before 0\.23\.0: 2.*oracle, swap/,
  );
  expect(page([])).toBe("");
});
