import { Network } from "mars-sdk";
import type { ReactNode } from "preact/compat";
import { expect, test } from "vitest";
import { AppContext, useApp } from "../../state/hooks";
import { network } from "../../test/network";
import { textOf } from "../../test/render";
import Funding from "../account/funding";
import Receive from "../account/receive";
import { Escrows, EscrowWarning } from "./escrows";

const home = new Network(JSON.parse(JSON.stringify(network.file).replaceAll("uusdc", "ibc/AB")));
const WARNING =
  "You could lose any USDC that you bring from Noble. A node of Noble reports that 1.5 USDC could not return there.";

function AtHome({ children }: { children: ReactNode }) {
  return <AppContext value={{ ...useApp(), network: home }}>{children}</AppContext>;
}

/** A form that signs on another chain, whose own network has no vouchers. */
function Remote({ children }: { children: ReactNode }) {
  const app = useApp();
  return <AppContext value={{ ...app, home: { ...app, network: home } }}>{children}</AppContext>;
}

const shown = (page: ReactNode, shortfall?: bigint, answers = {}): string =>
  textOf(page, {
    answers,
    now: 0,
    address: "mars1me",
    loads: shortfall === undefined ? {} : { escrow: { source: { chainId: "noble-1" }, shortfall } },
  }).trim();

test.each([
  ["short", 1_500_000n, WARNING],
  ["full", 0n, ""],
  ["unchecked", undefined, ""],
])("an escrow that is %s", (_, shortfall, text) => {
  expect(
    shown(
      <AtHome>
        <EscrowWarning />
      </AtHome>,
      shortfall,
    ),
  ).toBe(text);
});

test.each([
  [{ of: home.asset("USDC") }, WARNING],
  [{ of: home.asset("USDM") }, ""],
  [{ from: "noble-1" }, WARNING],
  [{ from: "osmosis-1" }, ""],
])("a form on another chain warns only of its own coin or chain: %#", (scope, text) => {
  expect(
    shown(
      <Remote>
        <EscrowWarning {...scope} />
      </Remote>,
      1_500_000n,
    ),
  ).toBe(text);
});

const FROZEN = "A node of Noble reports that the issuer has frozen the USDC in escrow there.";
const SHORT = "A node of Noble reports that 1.5 USDC could not return there.";
const source = { chainId: "noble-1", denom: "uusdc" };
const figures = (shortfall: bigint) => ({ source, node: "node", time: 0, supply: 2n, escrow: 2n, shortfall });

test.each([
  [{ freeze: { source, transfer: "frozen" } }, FROZEN],
  [{ freeze: { source, transfer: "frozen" }, escrow: figures(0n) }, FROZEN],
  [{ freeze: { source, transfer: "frozen" }, escrow: figures(1_500_000n) }, `${FROZEN} ${SHORT}`],
  [{ freeze: { source, transfer: "allowed" }, escrow: figures(1_500_000n) }, SHORT],
])("a freeze shows like a shortfall, and neither check hides the other: %#", (loads, text) => {
  const held = [{ asset: { native: "ibc/AB" }, listed: true }] as Parameters<typeof Escrows>[0]["held"];
  const page = (part: ReactNode) => textOf(<AtHome>{part}</AtHome>, { answers: {}, now: 0, loads });
  expect(page(<EscrowWarning />)).toContain(`You could lose any USDC that you bring from Noble. ${text}`);
  expect(page(<Escrows held={held} />)).toContain(text);
  expect(page(<Escrows held={held} />)).not.toContain("holds enough");
});

test("collateral counts even if the network file does not list it", () => {
  const collateral = [{ asset: { native: "ibc/CD" }, open: true, locked: "0" }];
  expect(shown(<EscrowWarning />, 7n, { "fixed-income": { collateral: { collateral } } })).toContain(
    "reports that 7 ibc/CD could not return",
  );
});

test.each([
  ["Add funds", <Funding key="" />],
  ["Receive", <Receive key="" address="mars1me" />],
])("%s warns, and still gives the address", (_, page) => {
  const text = shown(<AtHome>{page}</AtHome>, 1_500_000n);
  expect(text).toContain(WARNING);
  expect(text).toContain("mars1me");
});
