// The generated nginx.conf, in front of the first validator.

import { type ChildProcess, spawn } from "node:child_process";
import { readFileSync, truncateSync } from "node:fs";
import { join } from "node:path";

import { file, get, home, proxyAddress, until, validatorRpc } from "../control.ts";

const DEFAULT_RPC_PORT = 26657;
const folder = join(home, "nginx");
const log = join(folder, "access.log");
export const url = `http://${proxyAddress}`;

let child: ChildProcess | undefined;

export async function start(): Promise<void> {
  const offset = Number(new URL(validatorRpc(0)).port) - DEFAULT_RPC_PORT;
  const settings = join(home, "launch/services/nginx.conf");
  child = spawn(file("tests/nginx"), [settings, folder, String(offset), proxyAddress], { stdio: "inherit" });
  await until("nginx", 30, async () => (await fetch(`${url}/health`)).ok);
}

export const stop = (): void => void child?.kill();

/** The HTTP status of each request since the last call. */
export async function takeStatuses(): Promise<number[]> {
  // The only worker logs a request after its response, so earlier ones are in the log once it has answered this one.
  await get(`${url}/health`);
  const lines = readFileSync(log, "utf8").split("\n");
  truncateSync(log);
  return lines.filter((line) => line && !line.endsWith(" /health")).map((line) => Number.parseInt(line, 10));
}
