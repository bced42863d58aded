// What `marsd keeper watch` says about escrows.

import { spawn } from "node:child_process";
import { once } from "node:events";
import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";

import * as chain from "../../chain.ts";
import { binary } from "../../marsd.ts";
import { home, until } from "../control.ts";

interface Notice {
  kind: string;
  severity: string;
  status: string;
}

/** Starts a watcher, which checks at once and then every minute. */
export function startWatcher() {
  const received = join(home, "alerts.jsonl");
  writeFileSync(received, "");
  const alert = ["--alert", "sh", "--", "-c", '{ cat; echo; } >>"$0"', received];
  const watcher = spawn(binary, ["keeper", "watch", "--network", chain.networkFile, ...alert]);
  const closed = once(watcher, "close");
  let log = "";
  for (const stream of [watcher.stdout, watcher.stderr]) stream.on("data", (text) => (log += text));
  const notices = () =>
    readFileSync(received, "utf8")
      .split("\n")
      .filter((line) => line !== "")
      .map((line): Notice => JSON.parse(line))
      .filter(({ kind }) => /escrow|freeze/.test(kind))
      .map(({ kind, severity, status }) => `${severity} ${kind} ${status}`);
  return {
    /** All notices so far, like `critical escrow_frozen firing`. */
    notices,
    logs: (text: string) => until(`the watcher to log "${text}"`, 150, async () => log.includes(text)),
    async firstNotices(): Promise<string[]> {
      await until("a notice", 300, async () => notices().length > 0);
      return notices();
    },
    async stop(): Promise<void> {
      watcher.kill();
      await closed;
    },
  };
}
