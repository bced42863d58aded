import assert from "node:assert/strict";
import { it } from "node:test";
import type { Mars } from "mars-sdk";
import { parseCheckpoint } from "../../src/checkpoint.ts";
import { Report } from "../../src/verify/report.ts";
import { readProposal } from "../../src/verify/subject.ts";

/** A chain whose every proposal sends this message to the Hyperlane contract. */
function proposing(json: string): Mars {
  const messages = [{ wasm: { execute: { contract_addr: "hyperlane", msg: btoa(json), funds: [] } } }];
  const network = { address: (name: string) => name, query: () => undefined };
  return { network, query: async () => ({ messages, status: "active", contracts: [] }) } as unknown as Mars;
}

/** Each fills a proposal's 60,000 bytes once it is in base64. */
const NESTED = {
  arrays: `${"[".repeat(22_000)}${"]".repeat(22_000)}`,
  objects: `${'{"":'.repeat(8_800)}1${"}".repeat(8_800)}`,
};

for (const [name, deep] of Object.entries(NESTED)) {
  it(`verify fails a route whose name is nested ${name}`, async () => {
    const mars = proposing(`{"set_route":{"domain":1,"name":${deep}}}`);
    await assert.rejects(readProposal(mars, 1, 1, new Report()), {
      code: "mismatch",
      message: "Message 1 could change the route in a way that this command cannot check.",
    });
  });

  it(`a checkpoint of nested ${name} is refused`, () => {
    assert.throws(() => parseCheckpoint(deep), { code: "bad_checkpoint", message: /is not JSON/ });
  });
}
