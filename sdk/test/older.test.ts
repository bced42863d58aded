import { expect, test } from "vitest";

import { Mars, olderContracts, saleIgnoresPauses, Unreachable } from "../src/index.js";
import { decodeFields, encodeFields, fromHex, toText } from "../src/wire.js";
import { file, network } from "./network.js";
import { abci, node, serve } from "./node.js";

const CURRENT = JSON.stringify({ contract: "mars:any", version: "0.23.0" });

/** The older contracts of a deployment in which only the swap contract stores something other than 0.23.0. */
function olderWith(stored: string) {
  serve(
    node(({ params }) => {
      const address = toText(decodeFields(fromHex(params.data ?? "")).get(1)?.[0]);
      return abci(fromHex(encodeFields(address === network.address("swap") ? stored : CURRENT)));
    }),
  );
  return olderContracts(new Mars(file), network);
}

test.each(["0.22.9", "0.9.0", "0.1.0"])("a single contract of %s is older", async (version) => {
  expect(await olderWith(JSON.stringify({ contract: "mars:swap", version }))).toEqual([
    { name: "swap", version },
  ]);
});

test.each([
  ["mars:swap", "0.23.0"],
  ["mars:swap", "0.100.0"],
  ["mars:swap", "1.0.0"],
  ["mars:lp-cw20", "0.15.0"],
  ["mars:outbox", "0.15.0"],
  ["crates.io:cw20-base", "0.13.4"],
])("%s of %s needs no upgrade", async (contract, version) => {
  expect(await olderWith(JSON.stringify({ contract, version }))).toEqual([]);
});

test("a contract that stores no version needs none", async () => {
  expect(await olderWith("")).toEqual([]);
});

test("a node that does not answer tells nothing about the contracts", async () => {
  serve(() => new Response(null, { status: 503 }));
  await expect(olderContracts(new Mars(file), network)).rejects.toThrow(Unreachable);
});

test("a sale ignores pauses unless it knows the treasury", () => {
  expect([{}, { treasury: null }, { treasury: "mars1treasury" }].map(saleIgnoresPauses)).toEqual([
    true,
    true,
    false,
  ]);
});
