// What a real node can do and LiteSVM does not: lose transactions, lag, fork and take time to finalize.

import assert from "node:assert/strict";
import { json } from "node:stream/consumers";
import { it, type TestContext } from "node:test";
import { getTransactionDecoder } from "@solana/kit";
import { solanaTestSigner } from "../../src/dev/test-keys.ts";
import type { Failure } from "../../src/errors.ts";
import { NOOP_PROGRAM } from "../../src/solana/addresses.ts";
import { connectSolana } from "../../src/solana/rpc.ts";
import { type TransactOptions, transact } from "../../src/solana/transact.ts";
import { serve } from "./fixtures.ts";

const payer = await solanaTestSigner("payer");
const [SLOT, LAST_VALID] = [1_000, 150];
const HANG_UP = Symbol();

const at = (value: unknown, slot = SLOT) => ({ context: { slot }, value });
const status = (confirmationStatus: string, err: unknown = null) =>
  at([{ slot: 7, confirmationStatus, err }]);
const UNKNOWN = at([null]);
const LATE = { getEpochInfo: [{ absoluteSlot: SLOT, blockHeight: LAST_VALID + 1 }] };

/** A node that gives each method's answers in order, and repeats the last. */
async function node(test: TestContext, script: Record<string, unknown[]>) {
  const answers: typeof script = {
    getBalance: [at(10_000)],
    simulateTransaction: [at({ err: null, unitsConsumed: 1_000, accounts: [{ lamports: 5_000 }] })],
    getRecentPrioritizationFees: [[]],
    getLatestBlockhash: [at({ blockhash: NOOP_PROGRAM, lastValidBlockHeight: LAST_VALID })],
    sendTransaction: [""],
    getEpochInfo: [{ absoluteSlot: SLOT, blockHeight: LAST_VALID }],
    getSignatureStatuses: [UNKNOWN],
    ...script,
  };
  const asked: Record<string, string[]> = {};
  const { url } = await serve(test, async (request, response) => {
    const { method, params } = (await json(request)) as { method: string; params: [string] };
    asked[method] ??= [];
    const result = answers[method]?.slice(0, asked[method].push(params[0])).at(-1);
    if (result === HANG_UP) response.destroy();
    else response.end(JSON.stringify({ result }));
  });
  const send = (options?: TransactOptions) =>
    transact(
      connectSolana(`${url}/api-key`),
      payer,
      { programAddress: NOOP_PROGRAM },
      { ...options, interval: 0 },
    );
  return { send, asked };
}

it("repeats the same bytes until a block has them, and waits for finality", async (test) => {
  const getSignatureStatuses = [
    UNKNOWN,
    HANG_UP,
    status("processed"),
    UNKNOWN,
    status("confirmed"),
    status("finalized"),
  ];
  const { send, asked } = await node(test, { sendTransaction: [HANG_UP, ""], getSignatureStatuses });
  await send();
  assert.equal(asked.getSignatureStatuses?.length, getSignatureStatuses.length);
  assert.deepEqual([asked.sendTransaction?.length, new Set(asked.sendTransaction).size], [4, 1]);
});

it("calls a retry safe only once the final chain has passed the transaction's lifetime", async (test) => {
  await assert.rejects((await node(test, LATE)).send(), {
    code: "not_sent",
    message: /expired .* safe to try again/,
  });
  for (const script of [
    {},
    { ...LATE, getSignatureStatuses: [at([null], SLOT - 1)] },
    { ...LATE, getSignatureStatuses: [status("confirmed"), UNKNOWN] },
    { ...LATE, getSignatureStatuses: [HANG_UP] },
    // Only an index could still list it.
    { getEpochInfo: [{ absoluteSlot: SLOT, blockHeight: LAST_VALID + 151 }] },
    { ...LATE, getSignatureStatuses: [at([null], SLOT + 150)] },
  ]) {
    const signed: string[] = [];
    const { send } = await node(test, script);
    await assert.rejects(
      send({ onSigned: (signature) => signed.push(signature) }),
      ({ code, message }: Failure) => {
        assert.match(message, new RegExp(`^${signed.join()} may have gone through`));
        assert.doesNotMatch(message, /api-key/);
        return code === "outcome_unknown";
      },
    );
  }
});

it("reports a failure in a block only when that block is final", async (test) => {
  const error = { InstructionError: [2, { Custom: 5 }] };
  const forked = await node(test, {
    getSignatureStatuses: [status("processed", error), status("finalized")],
  });
  await forked.send();
  const failed = await node(test, { getSignatureStatuses: [status("finalized", error)] });
  await assert.rejects(failed.send(), { code: "reverted", message: /failed in slot 7: .*#5/ });
});

it("caps the priority fee, and shows the node no signature before the user agrees", async (test) => {
  const { send, asked } = await node(test, { getRecentPrioritizationFees: [[{ prioritizationFee: 1e15 }]] });
  await assert.rejects(send({ onPlanned: (cost) => assert.fail(`declined ${cost}`) }), {
    message: "declined 6500",
  });
  const { signatures } = getTransactionDecoder().decode(
    Buffer.from(`${asked.simulateTransaction}`, "base64"),
  );
  assert.deepEqual([Object.values(signatures), asked.sendTransaction], [[null], undefined]);
});
