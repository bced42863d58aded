import { allPauses, allProposals, Rpc, runQuery } from "mars-sdk";
import { decodeFields, encodeFields, fromHex, toText } from "mars-sdk/wire";
import { expect, test } from "vitest";

import { network } from "./network.js";
import { abci, node, serve } from "./node.js";

const IDS = Array.from({ length: 30 }, (_, index) => 30 - index);

/** Lists the proposals of a DAO that has the gas for so many at once. */
async function listed(affordable: number): Promise<number[]> {
  serve(
    node(({ params }) => {
      const query = JSON.parse(toText(decodeFields(fromHex(params.data ?? "")).get(2)?.[0]));
      const { limit, start_before = Infinity } = query.proposals;
      const proposals = IDS.filter((id) => id < start_before)
        .slice(0, limit)
        .map((proposal) => ({ proposal }));
      return abci(
        proposals.length > affordable ? "out of gas" : fromHex(encodeFields(JSON.stringify({ proposals }))),
      );
    }),
  );
  const { value } = await runQuery(new Rpc("http://127.0.0.1:1"), allProposals(network));
  return value.proposals.map(({ proposal }) => proposal);
}

test.each([12, 1])("a list is complete if the node has gas for %d entries", async (affordable) => {
  expect(await listed(affordable)).toEqual(IDS);
});

test("a list fails if not even one entry fits", async () => {
  await expect(listed(0)).rejects.toThrow("out of gas");
});

test.each([
  { contract: "swap", longest: 30, affordable: 30 },
  { contract: "swap", longest: 30, affordable: 9 },
  { contract: "airdrop", longest: 100, affordable: 100 },
] as const)(
  "all pauses of $contract are read, $affordable at a time",
  async ({ contract, longest, affordable }) => {
    const keys = Array.from({ length: 120 }, (_, at) => (contract === "swap" ? at + 1 : `campaign-${at}`));
    const switchesOf = (key: string | number) =>
      (contract === "swap" ? [{ swap: key }, { provide: key }] : [key]).map((name) => ({ switch: name }));
    serve(
      node(({ params }) => {
        const { limit, start_after } = JSON.parse(
          toText(decodeFields(fromHex(params.data ?? "")).get(2)?.[0]),
        ).pauses;
        const page = keys.slice(keys.indexOf(start_after) + 1).slice(0, Math.min(limit, longest));
        if (page.length > affordable) return abci("out of gas");
        return abci(fromHex(encodeFields(JSON.stringify({ pauses: page.flatMap(switchesOf) }))));
      }),
    );
    const { value } = await runQuery(new Rpc("http://127.0.0.1:1"), allPauses(network, contract));
    expect(value.pauses).toEqual(keys.flatMap(switchesOf));
  },
);
