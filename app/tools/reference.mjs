// Reads the repository's JSON files, and writes or checks a page of the reference that is generated from them.

import { readFileSync, writeFileSync } from "node:fs";
import { parseArgs } from "node:util";

export const ROOT = new URL("../../", import.meta.url);

/** @param {string} path */
export const read = (path) => JSON.parse(readFileSync(new URL(path, ROOT), "utf8"));

/** @type {(message: string) => never} */
function fail(message) {
  console.error(message);
  process.exit(1);
}

/** @type {(path: string, problems: string[], page: () => string) => void} */
export function publish(path, problems, page) {
  const { check } = parseArgs({ options: { check: { type: "boolean" } } }).values;
  if (problems.length > 0) fail(problems.join("\n"));
  const file = new URL(path, ROOT);
  if (!check) writeFileSync(file, page());
  else if (readFileSync(file, "utf8") !== page())
    fail(`${path} is outdated: run scripts/generate parameters`);
}
