// Files that survive a crash or a power cut.

import {
  closeSync,
  existsSync,
  fsyncSync,
  mkdirSync,
  openSync,
  readFileSync,
  renameSync,
  rmSync,
  writeFileSync,
} from "node:fs";
import { dirname } from "node:path";

/**
 * Leaves either the old file or the new one, never half of it.
 * @param {string} file
 * @param {string} text
 * @param {number} [mode]
 */
export function replaceFile(file, text, mode) {
  const draft = `${file}.new`;
  mkdirSync(dirname(file), { recursive: true });
  try {
    writeFileSync(draft, text, { mode, flush: true });
    renameSync(draft, file);
  } catch (error) {
    rmSync(draft, { force: true });
    throw error;
  }
  syncName(file);
}

/**
 * Makes a new file's entry in its folder durable.
 * @param {string} file
 */
export function syncName(file) {
  if (process.platform === "win32") return; // It cannot sync a folder.
  const folder = openSync(dirname(file), "r");
  try {
    fsyncSync(folder);
  } finally {
    closeSync(folder);
  }
}

/**
 * Reads a secret, which is created on first use in a file that only its owner can read.
 * @param {string} file
 * @param {() => string} create
 */
export function secretIn(file, create) {
  if (!existsSync(file)) replaceFile(file, create(), 0o600);
  return readFileSync(file, "utf8");
}
