import type { ComponentProps } from "preact/compat";
import { expect, test } from "vitest";
import { textOf } from "../../test/render";
import { ForeignStatus } from "./foreign-status";

const end = { port: "transfer", channel: "channel-0" };
const props = {
  signed: { invoice: { merchant: 1, id: "tea" }, signature: "abcd" },
  asset: { channel: { here: end, there: end } },
} as ComponentProps<typeof ForeignStatus>;

const packet = (sequence: number, memo: string) => ({
  sequence: String(sequence),
  amount: BigInt(sequence) * 1_000_000n,
  denom: "uusdc",
  timeout: 0,
  memo,
});

test("the newest attempt in flight replaces what this tab saw of an earlier one", () => {
  const packets = [packet(9, "abcd"), packet(10, "abcd"), packet(11, "another invoice")];
  const text = textOf(<ForeignStatus {...props} />, {
    answers: {},
    loads: { packets, reach: { chains: [] }, fate: { stage: "sent", events: [] } },
    progress: { stage: "failed", why: { kind: "declined" } },
    now: 1,
    address: "mars1you",
  });
  expect(text).toMatch(/10 USDC .* On its way/);
  expect(text).not.toContain("try again");
});
