// Runs commands as an operator who has only the release: in an empty folder, with an encrypted keyring.

import assert from "node:assert/strict";
import { type ChildProcess, spawn } from "node:child_process";
import { randomUUID } from "node:crypto";
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { createInterface } from "node:readline";
import { setTimeout as sleep } from "node:timers/promises";

import { WAIT_LIMIT } from "../limit.ts";

export const setting = (name: string): string =>
  process.env[name] ?? assert.fail(`${name} is not set; run tests/rehearsal`);

export const MARSD = setting("MARSD");
/** The working folder of all commands, and the home of marsd. */
export const home = mkdtempSync(join(tmpdir(), "mars-rehearsal-"));

const env = { HOME: home, MARSD_HOME: home, MARSD_KEYRING_PASSPHRASE: randomUUID() };
const running = new Map<ChildProcess, Promise<Ended>>();

export interface Ended {
  status: number | null;
  stdout: string;
  stderr: string;
}

/** Runs a command to its end, or kills it at the first line of standard error that `killAt` accepts. */
export function run(
  program: string,
  args: readonly string[],
  killAt?: (line: string) => boolean,
): Promise<Ended> {
  const child = spawn(program, args, { cwd: home, env, stdio: ["ignore", "pipe", "pipe"] });
  let [stdout, stderr] = ["", ""];
  child.stdout.setEncoding("utf8").on("data", (text: string) => (stdout += text));
  createInterface(child.stderr).on("line", (line) => {
    stderr += `${line}\n`;
    if (killAt?.(line)) child.kill("SIGKILL");
  });
  const ended = new Promise<Ended>((resolve, reject) => {
    child.on("error", reject).on("close", (status) => resolve({ status, stdout, stderr }));
  });
  running.set(child, ended);
  return ended.finally(() => running.delete(child));
}

/** The output of a command that must succeed. */
export async function output(program: string, ...args: string[]): Promise<string> {
  const { status, stdout, stderr } = await run(program, args);
  assert.equal(status, 0, `${args.join(" ")}: ${stderr}${stdout}`);
  return stdout.trim();
}

export const marsd = async <T = unknown>(...args: string[]): Promise<T> =>
  JSON.parse(await output(MARSD, ...args, "--output", "json")) as T;

/** Starts a process that runs until `cleanUp`. */
export function serve(program: string, ...args: string[]): void {
  void run(program, args).then(({ status, stderr }) =>
    assert.equal(status, null, `${program} ${args[0]} stopped: ${stderr}`),
  );
}

/** Writes a file in the working folder, and returns its path. */
export function write(name: string, content: string | object): string {
  writeFileSync(join(home, name), typeof content === "string" ? content : JSON.stringify(content));
  return join(home, name);
}

export async function until(what: string, condition: () => boolean | Promise<boolean>): Promise<void> {
  for (const end = Date.now() + WAIT_LIMIT; !(await condition()); await sleep(200)) {
    assert(Date.now() < end, `waited ${WAIT_LIMIT / 1000} s for ${what}`);
  }
}

/** Stops all processes, and returns the last lines of their logs. */
export async function cleanUp(): Promise<string> {
  for (const child of running.keys()) child.kill("SIGKILL");
  const ended = await Promise.all(running.values());
  rmSync(home, { recursive: true, force: true });
  return ended.map(({ stdout, stderr }) => (stdout + stderr).split("\n").slice(-15).join("\n")).join("\n");
}

for (const signal of ["SIGINT", "SIGTERM"])
  process.once(signal, () => void cleanUp().then(() => process.exit(1)));
