import { type ChildProcess, type SpawnOptions, spawn } from "node:child_process";
import { setTimeout as sleep } from "node:timers/promises";
import { Failure, reasonOf } from "../errors.ts";

/** Only catches hangs: on a busy machine, any step can take minutes. */
const WAIT_SECONDS = 600;

/** How much of a process's output is kept, and how much an error quotes, in characters. */
const KEPT = 1_000_000;
const QUOTED = 3_000;

/** Child processes that end together. */
export class Processes {
  private readonly running = new Map<ChildProcess, Promise<unknown>>();
  private readonly ending = new AbortController();
  /** Aborts when a server fails, or when `stop` is called. */
  readonly signal = this.ending.signal;

  /** Runs a command to its end, and returns its standard output. */
  async run(name: string, program: string, args: string[], options: SpawnOptions = {}): Promise<string> {
    this.signal.throwIfAborted();
    const child = spawn(program, args, { ...options, stdio: ["ignore", "pipe", "pipe"] });
    const output = { stdout: "", stderr: "" };
    for (const stream of ["stdout", "stderr"] as const) {
      child[stream].setEncoding("utf8").on("data", (text) => {
        output[stream] = (output[stream] + text).slice(-KEPT);
      });
    }
    const ended = new Promise((resolve) => {
      child
        .on("error", ({ message }) => resolve(message))
        .on("close", (code, signal) => resolve(code ?? signal));
    });
    this.running.set(child, ended);
    const status = await ended;
    this.running.delete(child);
    if (status === 0) return output.stdout;
    throw new Failure(
      "local_chain",
      `${name} failed (${status}):\n${(output.stdout + output.stderr).slice(-QUOTED).trim()}`,
    );
  }

  /** Starts a process that must run until `stop`. */
  serve(name: string, program: string, args: string[], options: SpawnOptions = {}): void {
    this.run(name, program, args, options).then(
      () => this.ending.abort(new Failure("local_chain", `${name} has stopped.`)),
      (error) => this.ending.abort(error),
    );
  }

  /** Repeats an attempt until it succeeds, a server fails, or the time is up. */
  async retry<T>(what: string, attempt: () => Promise<T>): Promise<T> {
    for (const deadline = Date.now() + WAIT_SECONDS * 1000; ; await sleep(500)) {
      this.signal.throwIfAborted();
      try {
        return await attempt();
      } catch (error) {
        if (Date.now() > deadline)
          throw new Failure("local_chain", `Waited ${WAIT_SECONDS} s for ${what}: ${reasonOf(error)}`);
      }
    }
  }

  async stop(): Promise<void> {
    this.ending.abort();
    for (const child of this.running.keys()) child.kill();
    await Promise.all(this.running.values());
  }
}
