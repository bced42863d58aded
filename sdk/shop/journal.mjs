// A file that only grows, with one JSON value per line. A line counts whole or not at all.

import { createReadStream, fdatasyncSync, fstatSync, openSync, truncateSync, writeFileSync } from "node:fs";

import { syncName } from "./disk.mjs";
import { lock } from "./lock.mjs";

/**
 * The lines that end in a line feed, with it.
 * @param {string} file
 */
async function* linesOf(file) {
  let rest = Buffer.alloc(0);
  for await (const chunk of createReadStream(file)) {
    rest = Buffer.concat([rest, chunk]);
    for (let end = rest.indexOf("\n"); end >= 0; end = rest.indexOf("\n")) {
      yield rest.subarray(0, end + 1);
      rest = rest.subarray(end + 1);
    }
  }
}

/**
 * Locks the file and replays it. Returns a function that appends a value, and throws unless it is on the disk.
 * @template T
 * @param {string} file
 * @param {(value: T) => void} replay
 * @returns {Promise<(value: T) => void>}
 */
export async function openJournal(file, replay) {
  const descriptor = openSync(file, "a");
  syncName(file);
  await lock(file);
  // The server may have been killed between a write and its sync.
  fdatasyncSync(descriptor);
  // In bytes. Whatever follows the intact part is a write that did not finish, so nobody was told of it.
  let { size } = fstatSync(descriptor);
  let intact = 0;
  let number = 0;
  for await (const line of linesOf(file)) {
    number++;
    // A power cut can leave a hole in the last write.
    if (intact + line.length === size && line.includes(0)) break;
    try {
      replay(JSON.parse(line.toString()));
    } catch {
      throw new Error(`line ${number} is damaged; restore the folder from a backup`);
    }
    intact += line.length;
  }

  return (value) => {
    // The lock does not reach a server in another container.
    const found = fstatSync(descriptor);
    if (found.size !== size || found.nlink === 0)
      throw new Error(`another program has changed ${file}; stop it, and restart this server`);
    const line = Buffer.from(`${JSON.stringify(value)}\n`);
    try {
      if (size > intact) truncateSync(file, intact);
      writeFileSync(descriptor, line);
      fdatasyncSync(descriptor);
    } catch (error) {
      size = fstatSync(descriptor).size;
      throw new Error(`${file} cannot be written: ${/** @type {Error} */ (error).message}`);
    }
    intact += line.length;
    size = intact;
  };
}
