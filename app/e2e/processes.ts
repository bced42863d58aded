// Runs the binaries that the tests need.

import { type ChildProcess, execFile, spawn } from "node:child_process";
import { once } from "node:events";
import { createInterface } from "node:readline";
import { promisify } from "node:util";

export const repository = new URL("../../", import.meta.url).pathname;
export const marsd =
  process.env.MARSD ?? `${process.env.CARGO_TARGET_DIR ?? `${repository}target`}/node/marsd`;

/** Of marsd. */
export type Environment = { MARSD_HOME: string; MARSD_NETWORK: string; MARSD_KEYRING_BACKEND: string };

const run = promisify(execFile);

/** Runs a command and returns its output. */
export async function call(
  program: string,
  args: string[],
  env: Record<string, string> = {},
): Promise<string> {
  const path = `${marsd.slice(0, marsd.lastIndexOf("/"))}:${process.env.PATH}`;
  const { stdout } = await run(program, args, {
    env: { ...process.env, ...env, PATH: path },
    cwd: repository,
    maxBuffer: 100_000_000,
  });
  return stdout;
}

/** Starts marsd in the background and returns the first line of its output, which is JSON. */
export async function start<T>(args: string[], env: Partial<Environment>): Promise<[ChildProcess, T]> {
  const child = spawn(marsd, [...args, "--output", "json"], {
    env: { ...process.env, ...env },
    stdio: ["ignore", "pipe", "inherit"],
  });
  const line = once(createInterface(child.stdout), "line") as Promise<[string]>;
  const ended = once(child, "exit").then(() => {
    throw new Error(`marsd ${args.join(" ")} ended without output`);
  });
  const [text] = await Promise.race([line, ended]);
  return [child, JSON.parse(text) as T];
}

export async function stop(child: ChildProcess | undefined): Promise<void> {
  if (child === undefined || child.exitCode !== null || child.signalCode !== null) return;
  child.kill("SIGTERM");
  await once(child, "exit");
}
