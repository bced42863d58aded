import { expect, test } from "vitest";
import { PAGES } from "../navigation";
import { type Answers, textOf } from "../test/render";
import Rooms from "./rooms";

const ended = { event: { status: "closed" }, simulate_claim: { refusal: { code: "claimed" } } };
const idle = {
  genesis: ended,
  sale: ended,
  airdrop: { campaigns: { campaigns: [{ end: 100 }] } },
  vesting: { account: { claimable: "0", locked: "0" } },
  membership: { drops_without_art: { drops: [] } },
};

test.each<[string[], Answers]>([
  [[], {}],
  [["Launch"], { genesis: { ...ended, simulate_claim: { receipt: {} } } }],
  [["Sale"], { sale: { ...ended, event: { status: "open" } } }],
  [["Airdrops"], { airdrop: { campaigns: { campaigns: [{ end: 101 }] } } }],
  [["Vesting"], { vesting: { account: { claimable: "0", locked: "1" } } }],
  [["Vesting"], { vesting: { account: new Error("timeout") } }],
  [["Membership"], { membership: { drops_without_art: { drops: [{}] } } }],
])("of the pages that can end or be empty, More lists %j", (listed, answers) => {
  const scene = { answers: { ...idle, ...answers }, now: 100, address: "mars1you" };
  const text = textOf(<Rooms pages={PAGES} chosen={() => {}} />, scene);
  expect(text.match(/Launch|Sale|Airdrops|Vesting|Membership/g) ?? []).toEqual(listed);
});
