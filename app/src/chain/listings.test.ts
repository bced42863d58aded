import { encodeFields, fromHex, toBase64 } from "mars-sdk/wire";
import { expect, test } from "vitest";
import { connectTo } from "../test/node";
import { searchTransactions } from "./history";
import { lastBlockOf, paidListing } from "./listings";

const tx = toBase64(fromHex(encodeFields("body", "auth", "signature")));
const paid = { code: 0, log: "", events: [{ type: "transfer", attributes: [] }] };
const copy = { hash: "AB", height: "900", tx, tx_result: { code: 32, log: "wrong sequence", events: [] } };

const executedIn = (block: number) =>
  connectTo({
    block: ({ height }) => ({ block: { data: { txs: [Number(height) === block ? tx : "other", tx] } } }),
    block_results: () => ({ txs_results: [paid, copy.tx_result] }),
    tx_search({ query = "" }) {
      const limit = query.split(`tx.signature='${btoa("signature")}' AND tx.height<=`)[1];
      return { txs: query === "wasm.to='you'" || block <= Number(limit) ? [copy] : [] };
    },
  });

test.each([1, 417, 899, 900])("a copy does not hide the success in block %i", async (block) => {
  const live = executedIn(block);
  expect(await paidListing(live, copy)).toMatchObject({ height: `${block}`, tx_result: paid });
  expect(await searchTransactions(live, "wasm.to='you'")).toMatchObject([{ height: "900", tx_result: paid }]);
});

test.each([
  ["0a0318e907", 1_001],
  ["0a00", 0],
  ["ff", 0],
])("the last block of %s is %i", (bytes, last) => {
  expect(lastBlockOf({ ...copy, tx: toBase64(fromHex(bytes)) })).toBe(last);
});

test("a refusal keeps its reason if no original is found", async () => {
  for (const live of [executedIn(Infinity), connectTo({})]) expect(await paidListing(live, copy)).toBe(copy);
});
