import assert from "node:assert/strict";
import { json } from "node:stream/consumers";
import { it } from "node:test";
import { zeroAddress } from "viem";
import { testSigner } from "../../src/dev/test-keys.ts";
import type { Failure } from "../../src/errors.ts";
import { connectEvm, transact } from "../../src/evm.ts";
import { serve } from "./fixtures.ts";

it("names the transaction whose broadcast got no answer, but not the node's URL", async (test) => {
  const answers: Record<string, unknown> = {
    eth_getBlockByNumber: { baseFeePerGas: "0x1" },
    eth_getBalance: "0xff",
  };
  const { url } = await serve(test, async (request, response) => {
    const { method } = (await json(request)) as { method: string };
    if (method === "eth_sendRawTransaction") response.destroy();
    else response.end(JSON.stringify({ result: answers[method] ?? "0x1" }));
  });
  const signed: string[] = [];
  const send = (value: bigint) =>
    transact(
      connectEvm(`${url}/api-key`),
      testSigner("payer"),
      { to: zeroAddress, data: "0x", value },
      { onSigned: (hash) => signed.push(hash) },
    );

  await assert.rejects(send(255n), { code: "not_sent", message: /has 255 wei, and needs 257/ });
  await assert.rejects(send(0n), ({ code, message }: Failure) => {
    assert.match(message, new RegExp(`^${signed.join()} may still go through`));
    assert.doesNotMatch(message, /api-key/);
    return code === "outcome_unknown";
  });
});
