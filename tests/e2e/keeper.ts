// Runs `marsd keeper` on the chain under test.

import { writeFileSync } from "node:fs";
import { join } from "node:path";

import { home, result } from "./marsd.ts";

export interface Call {
  job: string;
  why: string;
  reward: string;
}

/** Writes the settings of a keeper with these further sections, and returns the arguments that name them. */
export function settings(sections = ""): string[] {
  const file = join(home, "keeper.toml");
  writeFileSync(
    file,
    `[chain]\nkey = "keeper"\nmax_gas_price = "0.1umars"\nmax_daily_spend = "100MARS"\n${sections}`,
  );
  return ["--config", file];
}

/** Does a job if it is due, and returns the calls that were made. */
export const once = (job: string, sections = "") =>
  result<Call[]>("keeper", "once", job, ...settings(sections));

/** Why a job is due, for each of its calls. Nothing is sent. */
export async function due(job: string): Promise<string[]> {
  const calls = await result<Call[]>("keeper", "plan", ...settings());
  return calls.filter((call) => call.job === job).map(({ why }) => why);
}
