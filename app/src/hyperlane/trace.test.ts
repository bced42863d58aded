import { decodeMessage, EvmToken, remoteRoute } from "mars-sdk/hyperlane";
import { expect, test } from "vitest";
import {
  ALICE,
  dispatchLog,
  evmChain,
  HOLDER,
  marsChain,
  network,
  returnMessage,
} from "../../../sdk/test/hyperlane";
import { type Return, trace, withNews } from "./trace";

const route = await remoteRoute(marsChain(), network, 1);
const asked: Return = {
  key: "a",
  domain: 1,
  from: HOLDER,
  recipient: ALICE,
  amount: "5",
  since: 10,
  stage: "asked",
};
const pending: Return = { ...asked, stage: "pending", hash: "0xa", nonce: 3 };
const burned = (hash: string) => ({ stage: "burned", hash, id: decodeMessage(returnMessage(5n)).id });

/** Without a status, it has no receipt. */
type Known = { nonce: number; status?: string; burns?: bigint };
const burn = (nonce: number, burns = 5n): Known => ({ nonce, status: "0x1", burns });

function traced(sent: Return, usedNonces: number, known: Record<string, Known>, others: Return[] = []) {
  const reader = evmChain({
    eth_blockNumber: "0xa",
    eth_getTransactionCount: `0x${usedNonces}`,
    eth_getTransactionByHash: (hash: string) =>
      known[hash] ? { from: HOLDER, nonce: `0x${known[hash].nonce}` } : null,
    eth_getTransactionReceipt: (hash: string) => {
      const { status, burns } = known[hash] ?? {};
      return status ? { status, logs: burns ? [dispatchLog(burns)] : [] } : null;
    },
    eth_getLogs: Object.entries(known).flatMap(([transactionHash, { burns }]) =>
      burns ? { transactionHash } : [],
    ),
  });
  return trace({ reader, token: new EvmToken(reader, network, route) }, sent, others);
}

test("a transaction waits, and then burns or reverts", async () => {
  expect(await traced({ ...asked, hash: "0xa" }, 3, { "0xa": { nonce: 3 } })).toEqual({
    stage: "pending",
    nonce: 3,
  });
  expect(await traced(pending, 4, { "0xa": burn(3) })).toEqual(burned("0xa"));
  expect(await traced(pending, 4, { "0xa": { nonce: 3, status: "0x0" } })).toEqual({ stage: "reverted" });
});

test("a replacement counts only with the same nonce and amount", async () => {
  expect(await traced(pending, 5, { "0xb": burn(2), "0xc": burn(3) })).toEqual(burned("0xc"));
  expect(await traced(pending, 5, { "0xb": burn(3, 6n), "0xc": burn(4) })).toMatchObject({
    stage: "replaced",
  });
});

test("a late receipt is not a replacement", async () => {
  expect(await traced(pending, 4, { "0xa": { nonce: 3, burns: 5n } })).toEqual({});
});

test("a reorganization takes a burn back", async () => {
  expect(await traced({ ...pending, stage: "burned" }, 3, {})).toMatchObject({ stage: "pending" });
});

test("a burn is found without its hash, unless it belongs to an equal return", async () => {
  expect(await traced(asked, 4, { "0xb": burn(3) })).toEqual(burned("0xb"));
  expect(await traced(asked, 4, { "0xb": burn(3) }, [pending])).toEqual({});
  expect(await traced(asked, 4, { "0xb": burn(3) }, [{ ...asked, hash: "0xb" }])).toEqual({});
});

test("one transaction is never listed as two returns", () => {
  expect(withNews([pending, { ...asked, key: "b" }], "b", { hash: "0xa" })).toEqual([pending]);
});
