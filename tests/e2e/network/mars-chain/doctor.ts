import assert from "node:assert/strict";

import { marsd } from "../../marsd.ts";

/** The result of one check of `marsd doctor`, like `ok: 16 codes` or `problem: …`. */
export async function doctor(name: string): Promise<string> {
  const { stdout } = await marsd(["doctor", "--output", "json"]);
  const { checks }: { checks: { check: string; ok: boolean; found: string }[] } = JSON.parse(stdout);
  const { ok, found } =
    checks.find(({ check }) => check === name) ?? assert.fail(`doctor has no check ${name}`);
  return `${ok ? "ok" : "problem"}: ${found}`;
}
