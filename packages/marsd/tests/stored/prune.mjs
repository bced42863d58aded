// Shrinks a dump from megabytes to kilobytes: keeps the state and the latest block, and drops history and codes.
//
//   usage: node prune.mjs FROM TO

import { createHash } from "node:crypto";
import { readFileSync, writeFileSync } from "node:fs";
import { gunzipSync, gzipSync } from "node:zlib";

// The format is in packages/mars-node/src/node/dev/dump.rs.
const [BLOCK, UNDO, CODE] = [4, 5, 6];
const [VERSION_BYTES, HASH_BYTES] = [4, 32];

const [from, to] = process.argv.slice(2);
if (!from || !to) throw new Error("usage: node prune.mjs FROM TO");
const dump = readFileSync(from);
const head = dump.subarray(0, dump.indexOf("\n") + 1 + VERSION_BYTES);
const message = gunzipSync(dump.subarray(head.length + HASH_BYTES));

let at = 0;
/** @returns {number} */
function varint() {
  const byte = message.readUInt8(at++);
  return byte < 128 ? byte : byte - 128 + 128 * varint();
}

const fields = [];
while (at < message.length) {
  const [start, key, value] = [at, varint(), varint()];
  if (key % 8 === 2) at += value;
  fields.push({ tag: key >> 3, bytes: message.subarray(start, at) });
}
const latest = fields.findLast(({ tag }) => tag === BLOCK);
const kept = fields.filter((field) => field === latest || ![BLOCK, UNDO, CODE].includes(field.tag));
const packed = gzipSync(Buffer.concat(kept.map(({ bytes }) => bytes)), { level: 9 });
writeFileSync(to, Buffer.concat([head, createHash("sha256").update(packed).digest(), packed]));
