import assert from "node:assert/strict";
import { it } from "node:test";
import { concat, type Hex, pad, parseSignature, toHex } from "viem";
import { type Checkpoint, proofOf } from "../../src/checkpoint.ts";
import { checkpointFile, signCheckpoint, TestValidators } from "../../src/dev/validators.ts";
import { gatherProof } from "../../src/quorum.ts";

const CURVE_ORDER = 0xfffffffffffffffffffffffffffffffebaaedce6af48a03bbfd25e8cd0364141n;

const { keys, addresses } = new TestValidators("test", "");
const checkpoint = { domain: 1, tree: pad("0x01"), root: pad("0x02"), index: 3, id: pad("0x04") };
const signatures = await Promise.all(keys.map((key) => signCheckpoint(key, checkpoint)));
const honest = signatures.map((signature) => [checkpointFile(checkpoint, signature)]);

/** Gathers three signatures. Each validator has a location for each of its files. */
function gather(files: string[][]): Promise<Hex> {
  const locations = files.map((own, validator) =>
    own.map((_, at) => `s3://bucket/us-east-1/${validator}/${at}`),
  );
  return gatherProof(checkpoint, { validators: addresses, threshold: 3 }, locations, {
    async fetch(url) {
      const [validator, at] = String(url).split("/").slice(-3);
      return new Response(files[Number(validator)]?.[Number(at)]);
    },
  });
}

const first = keys[0] ?? assert.fail();
const { r, s, yParity } = parseSignature(await signCheckpoint(first, checkpoint));
const withSignature = (...parts: Hex[]) =>
  JSON.stringify({ value: { checkpoint }, serialized_signature: concat(parts) });
async function signedWith(changes: Partial<Checkpoint>): Promise<string> {
  const changed = { ...checkpoint, ...changes };
  return checkpointFile(changed, await signCheckpoint(first, changed));
}

const bad: [string, string, RegExp][] = [
  ["no JSON", "<html>", /not JSON/],
  ["no fields", "null", /root is not 32 bytes/],
  ["a short signature", withSignature(r, s), /signature is not 65 bytes/],
  ["a signature of zeros", withSignature(pad("0x1b", { size: 65 })), /not its signature/],
  ["a parity of 0 or 1", withSignature(r, s, yParity ? "0x01" : "0x00"), /canonical/],
  [
    "a mirrored signature",
    withSignature(r, toHex(CURVE_ORDER - BigInt(s)), yParity ? "0x1b" : "0x1c"),
    /canonical/,
  ],
  ["a colleague's signature", withSignature(...signatures.slice(4)), /not its signature/],
  ["another message", await signedWith({ id: pad("0x09") }), /not its signature/],
  ["another domain", await signedWith({ domain: 9 }), /not its signature/],
  ["another root", await signedWith({ root: pad("0x09") }), /signed the root 0x0+9/],
];
for (const [name, file, reason] of bad) {
  it(`skips a checkpoint with ${name}, and says so if the quorum fails`, async () => {
    assert.equal(await gather(honest.with(0, [file])), proofOf(checkpoint, signatures.slice(1, 4)));
    const message = new RegExp(`2 of the 3 .*\n  ${first.address}: .*${reason.source}`);
    await assert.rejects(gather(honest.slice(0, 3).with(0, [file])), { code: "no_quorum", message });
  });
}

it("tries a validator's 16 newest locations", async () => {
  const moved = (times: number) => honest.map((files) => [...files, ...Array(times).fill("")]);
  assert.equal(await gather(moved(15)), proofOf(checkpoint, signatures.slice(0, 3)));
  await assert.rejects(gather(moved(16)), /0 of the 3/);
});

it("counts a validator once, however many locations it has", async () => {
  await assert.rejects(gather([Array(3).fill(await signedWith({}))]), /1 of the 3.*announced no location/s);
});
