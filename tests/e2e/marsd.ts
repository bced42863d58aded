// Runs `marsd` as a separate process, with a keyring in a temporary folder.

import assert from "node:assert/strict";
import { spawn } from "node:child_process";
import { cpSync, existsSync, mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { fileURLToPath } from "node:url";

import * as chain from "./chain.ts";
import { type Refusal, refusalIn } from "./refusal.ts";

export const binary = process.env["MARSD"] ?? fileURLToPath(new URL("target/node/marsd", chain.repository));
/** The folder of its keys, which is deleted at the end. */
export const home = mkdtempSync(join(tmpdir(), "mars-e2e-"));
process.on("exit", () => rmSync(home, { recursive: true, force: true }));

/** The exit codes of `marsd`, which scripts depend on. */
export const exit = {
  success: 0,
  usage: 2,
  config: 3,
  unreachable: 4,
  notFound: 5,
  rejected: 6,
  failed: 7,
  timedOut: 8,
  problems: 10,
} as const;

export interface Run {
  status: number | null;
  stdout: string;
  stderr: string;
}

function spawned(
  args: readonly string[],
  input: string,
  stop?: AbortSignal,
  env: NodeJS.ProcessEnv = {},
): Promise<Run> {
  const inherited = Object.entries(process.env).filter(([name]) => !name.startsWith("MARSD"));
  const child = spawn(binary, args, {
    env: {
      ...Object.fromEntries(inherited),
      MARSD_HOME: home,
      MARSD_NETWORK: chain.networkFile,
      MARSD_KEYRING_BACKEND: "test",
      ...env,
    },
  });
  stop?.addEventListener("abort", () => child.kill());
  const run: Run = { status: null, stdout: "", stderr: "" };
  child.stdout.setEncoding("utf8").on("data", (text: string) => (run.stdout += text));
  child.stderr.setEncoding("utf8").on("data", (text: string) => (run.stderr += text));
  child.stdin.on("error", () => {}); // marsd may exit without reading its input.
  child.stdin.end(input);
  return new Promise((resolve, reject) => {
    child.on("error", (error) => reject(new Error(`${binary}: ${error.message}`)));
    child.on("close", (status) => resolve({ ...run, status }));
  });
}

/** Adds the keys of all test accounts: from the chain's home if it has them, or else from the published mnemonic. */
async function addKeys(): Promise<void> {
  for (const [role, { index, address }] of Object.entries(chain.accounts)) {
    const key = (folder: string) => join(folder, "keyring-test", `${role}.pem`);
    if (existsSync(key(dirname(chain.networkFile)))) {
      cpSync(key(dirname(chain.networkFile)), key(home));
      continue;
    }
    const recover = ["keys", "add", role, "--recover", "--index", String(index), "--output", "json"];
    const { status, stdout, stderr } = await spawned(recover, `${chain.mnemonic}\n`);
    assert.equal(status, exit.success, stderr);
    assert.equal(JSON.parse(stdout).address, address, `the key of ${role}`);
  }
}

let keys: Promise<void> | undefined;

/** Runs `marsd` on the chain under test. `stop` sends it SIGTERM, and `env` is added to its environment. */
export async function marsd(
  args: readonly string[],
  stop?: AbortSignal,
  env?: NodeJS.ProcessEnv,
): Promise<Run> {
  keys ??= addKeys();
  await keys;
  return spawned(args, "", stop, env);
}

/** Runs a command that must succeed, and returns its output. */
export async function output(...args: string[]): Promise<string> {
  const { status, stdout, stderr } = await marsd(args);
  assert.equal(status, exit.success, `marsd ${args.join(" ")}: ${stderr}`);
  return stdout;
}

/** Runs a command that must succeed, and returns its JSON output. */
export async function result<T>(...args: string[]): Promise<T> {
  return JSON.parse(await output(...args, "--output", "json"));
}

export interface Failure {
  status: number | null;
  kind: string;
  code: string | number | null;
  codespace: string | null;
  message: string;
  hint: string | null;
  txhash: string | null;
}

/** Runs a command that must fail, and returns its exit code and its JSON error. */
export async function failure(...args: string[]): Promise<Failure> {
  const { status, stdout, stderr } = await marsd([...args, "--output", "json"]);
  assert.notEqual(status, exit.success, `marsd ${args.join(" ")} succeeded: ${stdout}`);
  const { error } = JSON.parse(stderr.trimEnd().split("\n").at(-1) ?? "");
  return { status, ...error };
}

/** Runs a command that a contract must reject. Returns the exit code, the contract's error, and the transaction hash, if any. */
export async function refused(...args: string[]): Promise<Refusal & Pick<Failure, "status" | "txhash">> {
  const { status, code, codespace, message, txhash } = await failure(...args);
  const refusal = refusalIn(message);
  assert.deepEqual({ codespace, code }, { codespace: "mars", code: refusal.code });
  return { ...refusal, status, txhash };
}
