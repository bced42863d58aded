// Routes in the parts of the app that cover every contract.

import { expect, test } from "vitest";
import { ALICE, ETHEREUM, marsChain, network } from "../../../sdk/test/hyperlane";
import { describe } from "../chain/describe";
import { readPauses } from "../chain/pauses";
import { readMessage } from "../proposal/read";
import { execute } from "../test/messages";

const contract = network.address("hyperlane");

test("a proposal for a route", () => {
  const message = execute(contract.replace("mars1", ""), { set_route: ETHEREUM.terms });
  const { title, rows } = readMessage({ network, pools: new Map() }, message);
  expect(title).toBe("Set route");
  expect(Object.fromEntries(rows.map(({ label, text }) => [label, text]))).toMatchObject({
    "Chain name": '"ethereum"',
    "Daily outbound limit": "50 USDM",
    "Daily inbound limit": "100 USDM",
    "Route cap": "500 USDM",
    "Signatures required": "1",
    "Transfer fee": "0.5 USDM",
  });
});

test("a pause names its chain", async () => {
  const pauses = [{ switch: { home: 1 }, paused: true, state: {} }];
  const { found } = await readPauses(marsChain({}, { pauses: { pauses } }), network, 0);
  expect(found.map(({ what }) => what)).toContain("deposits from Ethereum");
});

const event = (name: string, said: Record<string, string>) => ({
  type: `wasm-${name}`,
  attributes: Object.entries({ _contract_address: contract, ...said }).map(([key, value]) => ({
    key,
    value,
  })),
});

test("installments and pauses as sentences", () => {
  const events = [
    ...["2000000", "0"].map((unpaid) =>
      event("mars_route_returned", { recipient: ALICE, amount: "2000000", unpaid }),
    ),
    event("mars_pause", { sender: ALICE, switch: "out:43114" }),
  ];
  expect(describe(network, events, ALICE)).toEqual([
    "You got an installment of 2 USDM from another chain, with 2 USDM to follow",
    "You got 2 USDM from another chain",
    "You paused transfers to Hyperlane domain 43114",
  ]);
});
