// What a node's index lacks is no proof that a transfer was not made.

import assert from "node:assert/strict";
import { it } from "node:test";
import { type Mars, NodeError } from "mars-sdk";
import type { RemoteRoute } from "mars-sdk/hyperlane";
import { zeroHash } from "viem";
import { type End, findTransfers } from "../../src/deliver.ts";
import { MarsEnd } from "../../src/mars-end.ts";
import { Report } from "../../src/verify/report.ts";
import { checkForgeries } from "../../src/verify/supply.ts";

function find(call: () => Promise<object>) {
  const mars = { rpc: { call }, network: { address: () => "mars1hyperlane" } } as unknown as Mars;
  const ethereum = { name: "ethereum", dispatchesIn: async () => undefined } as unknown as End;
  return findTransfers(zeroHash, ethereum, new MarsEnd(mars, {} as RemoteRoute, () => assert.fail()));
}

it("does not deny a transaction that the index lacks", async () => {
  await assert.rejects(
    find(() => Promise.reject(new NodeError("tx not found"))),
    { code: "not_found", message: /An index can be incomplete/ },
  );
});

it("does not take a failed copy for the transaction's outcome", async () => {
  await assert.rejects(
    find(async () => ({ height: "9", tx_result: { code: 32, events: [] } })),
    {
      code: "unreadable",
      message: /failed without a fee, in block 9\. An earlier block may have its success/,
    },
  );
});

it("does not call a mint forged if the index may lack its transfer, even if refills cover it", () => {
  const context = { report: new Report(), usdm: String };
  const findings = { forgedPayments: 0n, forgedMints: 5n, refilled: 9n };
  assert.throws(() => checkForgeries(context, { ...findings, unlisted: 5n }), {
    code: "unreadable",
    message: /index lacks transfers or refills of 5\./,
  });
  checkForgeries(context, { ...findings, unlisted: 0n });
  assert.match(context.report.questions.join(), /^Mars has paid 0 .* minted 5 without a transfer/);
});
