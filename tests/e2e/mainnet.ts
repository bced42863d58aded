// An embedded chain of its own, launched from deploy/mainnet.toml with 9,000,000 USDC. Each block takes a second.

import assert from "node:assert/strict";
import { type ChildProcess, execFile, spawn } from "node:child_process";
import { once } from "node:events";
import {
  copyFileSync,
  cpSync,
  existsSync,
  mkdtempSync,
  readFileSync,
  rmSync,
  symlinkSync,
  writeFileSync,
} from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import type { TestContext } from "node:test";
import { setTimeout as sleep } from "node:timers/promises";
import { fileURLToPath } from "node:url";
import { promisify } from "node:util";

import { Secp256k1HdWallet } from "@cosmjs/amino";
import { Mars } from "mars-sdk";
import { Sender } from "mars-sdk/signing";

import { fillIn, standIn } from "./placeholders.ts";

const root = fileURLToPath(new URL("../../..", import.meta.url));
const home = mkdtempSync(join(tmpdir(), "mars-mainnet-"));
const binary = process.env["MARSD"] ?? join(root, "target/node/marsd");
const env = {
  PATH: process.env["PATH"],
  HOME: home,
  MARSD: binary,
  MARSD_HOME: home,
  MARSD_KEYRING_BACKEND: "test",
};
const read = (...path: string[]): string => readFileSync(join(...path), "utf8");
const run = (program: string, ...args: string[]) => promisify(execFile)(program, args, { env, cwd: home });

/** Runs a command line. If it fails, the error has its `code` and `stderr`. */
export const marsd = (line: string): Promise<{ stdout: string; stderr: string }> =>
  run(binary, ...line.split(" "));
export const result = async <T>(line: string): Promise<T> =>
  JSON.parse((await marsd(`${line} --output json`)).stdout);

let node: ChildProcess | undefined;
process
  .once("SIGTERM", () => process.exit(1))
  .on("exit", () => {
    node?.kill("SIGKILL");
    rmSync(home, { recursive: true, force: true });
  });

/** Starts or continues the chain, and writes its address into the network file. */
async function start(): Promise<ChildProcess> {
  const line = "start --step 1s --no-faucet --rpc-port 0 --rest-port 0 --grpc-port 0 --ready-file ready.json";
  node = spawn(binary, line.split(" "), { env, cwd: home, stdio: "ignore" });
  for (; !existsSync(join(home, "ready.json")); await sleep(50))
    assert.equal(node.exitCode ?? node.signalCode, null, "the chain stopped");
  const apis = { rpc: [{ address: JSON.parse(read(home, "ready.json")).rpc }] };
  writeFileSync(
    join(home, "network.json"),
    JSON.stringify({ ...JSON.parse(read(home, "network.json")), apis }),
  );
  return node;
}

const accounts = read(root, "packages/marsd/assets/accounts");
const account = (name: string): string =>
  new RegExp(`^(?:\\d+ )?${name} +(.+)`, "m").exec(accounts)?.[1] ?? assert.fail(name);

/** Leaves a stopped chain with the contracts in the home. */
async function deploy(): Promise<void> {
  copyFileSync(join(root, "scripts/network.json"), join(home, "network.json"));
  const chain = await start();
  await run(join(root, "scripts/store-keys"));
  cpSync(join(root, "deploy"), join(home, "deploy"), { recursive: true, dereference: true });
  symlinkSync(join(root, "artifacts"), join(home, "artifacts"));
  // The embedded chain has no validators to bond with.
  const filled = fillIn(read(root, "deploy/mainnet.toml"), (name) => account(standIn(name)));
  writeFileSync(join(home, "deploy/launch.toml"), filled);
  await marsd("deploy deploy/launch.toml --yes");
  chain.kill();
  await once(chain, "exit");
}

/** The folder through which the files of one tests/e2e/run share a deployment. */
const saved = process.env["MARS_SAVED_MAINNET"];
if (saved && existsSync(saved)) cpSync(saved, home, { recursive: true });
else {
  await deploy();
  if (saved) cpSync(home, saved, { recursive: true });
}
(await start()).unref();

export const mars = new Mars(JSON.parse(read(home, "network.json")));
export const minter = await Sender.of(
  mars,
  await Secp256k1HdWallet.fromMnemonic(account("mnemonic"), { prefix: "mars" }),
);

export const skip = async (seconds: number): Promise<void> =>
  void (await mars.rpc.call("dev_increaseTime", [seconds]));
let truePrices = "XMS=0.25 BTC=60000";
export const feed = (prices = truePrices) =>
  marsd(`tx oracle feed ${prices} --from feeder1 --from feeder2 --from feeder3`);
export const asDao = (line: string) => marsd(`tx ${line} --from governance --impersonate`);

/** Restores the chain to its present state when a test ends. */
export async function revertAfter(t: TestContext): Promise<void> {
  const [{ id }, prices] = [await result<{ id: number }>("dev snapshot"), truePrices];
  t.after(async () => {
    await marsd(`dev revert ${id}`);
    truePrices = prices;
  });
}

/** Gives USDC feeders, narrows the mint limit, and lets up to 20 BTC back USDM. */
export async function enterStageTwo(): Promise<void> {
  const { params } = await mars.query(mars.network.query("treasury", { config: {} }));
  await marsd("dev set-balance governance 100MARS");
  await asDao("oracle set-source USDC --feeders feeder1,feeder2,feeder3,faucet,staker");
  for (const message of [
    { update_params: { params: { ...params, mint_limit: { rate: 0, floor: "1000000000000" } } } },
    { update_asset: { asset: { native: "sats" }, cap: "2000000000" } },
  ])
    await asDao(`wasm execute ${mars.network.address("treasury")} ${JSON.stringify(message)}`);
  truePrices += " USDC=1";
  await feed();
}

await marsd("dev set-balance minter 20000000USDC");
await skip(14 * 86_400);
await feed();
await marsd("tx treasury poke --from keeper");
await marsd("tx genesis deposit 9000000USDC --from minter");
await skip(3 * 86_400);
await feed();
await marsd("tx genesis launch --from keeper");
await marsd("tx genesis claim --from minter");
