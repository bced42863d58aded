// The alerts of a keeper.

import { spawn } from "node:child_process";
import { readFileSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";

import * as chain from "../chain.ts";
import { file, home, until } from "./control.ts";

/** Lets a keeper watch only this node, until it sends the expected alert. Other tests leave something to report too. */
export async function alerted(node: string, expected: RegExp): Promise<void> {
  const [config, received] = [join(home, "client/watch.toml"), join(home, "client/alerts.jsonl")];
  rmSync(received, { force: true });
  writeFileSync(
    config,
    `[chain]\nnodes = ["${node}"]\nkey = "keeper"\nmax_gas_price = "0.1umars"\n` +
      `max_daily_spend = "50MARS"\n[watch]\nalert = ["sh", "-c", "{ cat; echo; } >>'${received}'"]\n`,
  );
  const keeper = spawn(
    process.env["MARSD"] ?? file("target/node/marsd"),
    ["keeper", "run", "guard", "--config", config],
    {
      env: {
        ...process.env,
        MARSD_HOME: join(home, "client"),
        MARSD_NETWORK: chain.networkFile,
        MARSD_KEYRING_BACKEND: "test",
      },
      stdio: "ignore",
    },
  );
  try {
    await until(`the alert ${expected}`, 90, async () => expected.test(readFileSync(received, "utf8")));
  } finally {
    keeper.kill();
  }
}
