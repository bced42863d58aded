// A node without a validator's key, which a test adds to the Mars chain.

import assert from "node:assert/strict";
import { spawn } from "node:child_process";
import { once } from "node:events";
import { closeSync, cpSync, existsSync, openSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";

import * as chain from "../chain.ts";
import { file, height, home, peerAddress, until, validatorRpc } from "./control.ts";
import { rpc } from "./rpc.ts";

/** The validator from which full nodes get their settings, blocks and snapshots. */
export const SOURCE = 3;

const folderOf = (node: number) => join(home, `mars-${node}`);

/** The name of the last plan for which a node has stopped. Cosmovisor watches the same file. */
export function stoppedFor(node: number): string | undefined {
  const info = join(folderOf(node), "data/upgrade-info.json");
  return existsSync(info) ? /"name":"([^"]+)"/.exec(readFileSync(info, "utf8"))?.[1] : undefined;
}

export async function enableStateSync(node: number): Promise<void> {
  const { id, header } = await chain.reader.getBlock();
  const config = join(folderOf(node), "config/config.toml");
  writeFileSync(
    config,
    readFileSync(config, "utf8")
      .replace(/(\[statesync\][\s\S]*?^enable = )\w+/m, "$1true")
      .replace(/^rpc_servers = .*/m, `rpc_servers = "${validatorRpc(0)},${validatorRpc(1)}"`)
      .replace(/^trust_height = .*/m, `trust_height = ${header.height}`)
      .replace(/^trust_hash = .*/m, `trust_hash = "${id}"`),
  );
}

export class FullNode {
  /** It selects the folder and the ports, as for a validator. */
  readonly number: number;

  constructor(number: number) {
    this.number = number;
    rmSync(folderOf(number), { recursive: true, force: true });
    for (const name of ["genesis.json", "config.toml", "app.toml"]) {
      cpSync(join(folderOf(SOURCE), "config", name), join(folderOf(number), "config", name));
    }
  }

  /** Runs an earlier release until it stops for a plan. */
  async runUntilPlan(program: string, plan: string): Promise<void> {
    await this.#run(
      program,
      async () => stoppedFor(this.number) === plan,
      async () => {},
    );
  }

  /** Runs today's node until it has executed a block, and then during a task. */
  runPast<T>(block: number, task: () => Promise<T>): Promise<T> {
    return this.#run(file("engine/bin/marschaind"), async () => (await height(this.number)) > block, task);
  }

  async #run<T>(program: string, isReady: () => Promise<boolean>, task: () => Promise<T>): Promise<T> {
    const { node_info } = await rpc<{ node_info: { id: string } }>(SOURCE, "status");
    const name = `mars-${this.number}`;
    const logFile = join(home, `logs/${name}.log`);
    const log = openSync(logFile, "a");
    const flags = [
      `--home=${folderOf(this.number)}`,
      `--rpc.laddr=${validatorRpc(this.number).replace("http", "tcp")}`,
      `--p2p.laddr=tcp://${peerAddress(this.number)}`,
      `--p2p.persistent_peers=${node_info.id}@${peerAddress(SOURCE)}`,
      "--grpc.enable=false",
      "--log_level=warn",
      "--log_no_color",
    ];
    const child = spawn(program, ["start", ...flags], { stdio: ["ignore", log, log] });
    closeSync(log);
    const exit = once(child, "exit");
    try {
      await until(`${name} to catch up`, 900, async () => child.exitCode !== null || isReady());
      assert.ok(await isReady().catch(() => false), `${name} has exited`);
      return await task();
    } catch (error) {
      console.error(readFileSync(logFile, "utf8").slice(-4_000));
      throw error;
    } finally {
      child.kill();
      await exit;
    }
  }
}
