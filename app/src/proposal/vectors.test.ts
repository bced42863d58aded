// The cases that marsd passes too.

import { Network } from "mars-sdk";
import { encodeMessage } from "mars-sdk/wire";
import { expect, test } from "vitest";
import proposals from "../../../tests/vectors/proposals.json";
import { execute } from "../test/messages";
import { withCoins } from "../test/network";
import { labelOf, losesFunds, type Reading, readMessage } from "./read";

const { file } = withCoins();
const delegators = { bond: { address: "mars1bond" }, "delegator-name": { address: "mars1delegator-name" } };
const network = new Network({
  ...file,
  mars: { ...file.mars, contracts: { ...file.mars.contracts, ...delegators } },
});

const withInner = (reading: Reading): Reading[] => [
  reading,
  ...reading.rows.flatMap(({ inner }) => (inner ? withInner(inner) : [])),
];

test.each(proposals)(
  "$name",
  ({ contract = "", msg, raw = "", hook, message, fields = {}, coins = [], flag }) => {
    const send = hook && { contract: `mars1${contract}`, amount: "5000000", msg: encodeMessage(hook) };
    const sent = message ?? (send ? execute("xms", { send }) : execute(contract, msg ?? raw));
    const readings = withInner(readMessage({ network, pools: new Map() }, sent));
    const rows = readings.flatMap((reading) => reading.rows);
    for (const [field, text] of Object.entries(fields))
      expect(rows.find(({ name, label }) => name === field || label === labelOf([field]))?.text, field).toBe(
        text,
      );
    for (const coin of coins) expect(rows.map(({ text }) => text)).toContain(coin);
    expect(readings.some((each) => losesFunds(network, each))).toBe(flag === "lost");
    expect(rows.some(({ ignored }) => ignored)).toBe(flag === "ignored");
    expect(readings.some(({ undecoded }) => undecoded)).toBe(flag === "undecoded");
  },
);
