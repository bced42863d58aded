import type { ChildProcess } from "node:child_process";
import { createHash } from "node:crypto";
import { cp, mkdir, mkdtemp, readdir, readFile, rename, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import type { NetworkFile } from "mars-sdk";

import { call, type Environment, repository, start, stop } from "./processes";

type Endpoints = { rpc: string; rest: string };

/** The ports of the RPC and REST servers. */
export type Ports = { rpc: number; rest: number };
const FREE_PORTS: Ports = { rpc: 0, rest: 0 };

/** An embedded chain in a temporary home, with its own test keys and network file. */
export class Chain {
  readonly home: string;
  readonly env: Environment;
  rpc = "";
  private readonly ports: Ports;
  private process: ChildProcess | undefined;

  private constructor(home: string, ports: Ports) {
    this.home = home;
    this.ports = ports;
    this.env = { MARSD_HOME: home, MARSD_NETWORK: join(home, "network.json"), MARSD_KEYRING_BACKEND: "test" };
  }

  /** Starts a new chain, or a copy of one that was saved. */
  static async start(saved?: string, ports = FREE_PORTS): Promise<Chain> {
    const chain = new Chain(await mkdtemp(join(tmpdir(), "mars-app-")), ports);
    if (saved === undefined)
      await cp(`${repository}packages/marsd/assets/network.json`, chain.env.MARSD_NETWORK);
    else await cp(saved, chain.home, { recursive: true });
    await chain.run();
    return chain;
  }

  /** Continues the chain that is stored with the contracts of a release. */
  static async ofRelease(release: string): Promise<Chain> {
    const stored = `${repository}packages/marsd/tests/stored/${release}`;
    const chain = new Chain(await mkdtemp(join(tmpdir(), "mars-app-")), FREE_PORTS);
    // The dump has no codes, so they go where a chain keeps them.
    const codes = join(chain.home, "embedded/code/state/wasm");
    await mkdir(codes, { recursive: true });
    await call("tar", ["-xJf", `${stored}/contracts.tar.xz`, "-C", codes]);
    for (const name of await readdir(codes)) {
      const code = await readFile(join(codes, name));
      await rename(join(codes, name), join(codes, `${createHash("sha256").update(code).digest("hex")}.wasm`));
    }
    await cp(`${stored}/network.json`, chain.env.MARSD_NETWORK);
    await chain.run();
    await chain.marsd("dev", "load", `${stored}/chain.dump`);
    return chain;
  }

  private async run(): Promise<void> {
    const file = await this.network();
    const { rpc, rest } = this.ports;
    const ports = `--rpc-port ${rpc} --rest-port ${rest} --grpc-port 0 --metrics-port 0`;
    // Time advances with blocks, not with the clock, so that short voting periods work on a slow machine.
    const args = `start --step 100ms --no-faucet --log-level warn ${ports}`.split(" ");
    const [process, endpoints] = await start<Endpoints>(args, this.env);
    this.process = process;
    this.rpc = endpoints.rpc;
    await this.writeNetwork({
      ...file,
      apis: { rpc: [{ address: endpoints.rpc }], rest: [{ address: endpoints.rest }] },
    });
  }

  /** Stops the node and copies its home. Unlike a dump, that has the compiled contracts. */
  async save(folder: string): Promise<void> {
    await this.kill();
    await cp(this.home, folder, { recursive: true });
  }

  async network(): Promise<NetworkFile> {
    return JSON.parse(await readFile(this.env.MARSD_NETWORK, "utf8"));
  }

  writeNetwork = (network: NetworkFile) => writeFile(this.env.MARSD_NETWORK, JSON.stringify(network));

  async dev<T>(method: string, params: object = {}): Promise<T> {
    const body = JSON.stringify({ jsonrpc: "2.0", id: 1, method: `dev_${method}`, params });
    const headers = { "content-type": "application/json" };
    const reply = await (await fetch(this.rpc, { method: "POST", headers, body })).json();
    if (reply.error) throw new Error(`${method}: ${JSON.stringify(reply.error)}`);
    return reply.result;
  }

  marsd = (...args: string[]) => call("marsd", args, this.env);

  /** Address of a test account. */
  addressOf = async (name: string) => (await this.marsd("keys", "show", name, "--address")).trim();

  /** Reports current prices, which are valid for two minutes of the chain's time. */
  async feed(): Promise<void> {
    // A feeder cannot report twice within a second.
    await this.dev("increaseTime", { seconds: 2 });
    await this.dev("mine", { blocks: 1 });
    const prices = (await readFile(`${repository}deploy/prices`, "utf8")).split("\n");
    const assets = prices.filter((line) => line !== "" && !line.startsWith("#"));
    const feeders = ["feeder1", "feeder2", "feeder3"].flatMap((name) => ["--from", name]);
    await this.marsd("tx", "oracle", "feed", ...assets, ...feeders, "--yes");
  }

  /** Moves time forward and reports prices again. */
  async advance(seconds: number): Promise<void> {
    await this.dev("increaseTime", { seconds });
    await this.dev("mine", { blocks: 1 });
    await this.feed();
  }

  /** Stops the node. */
  async kill(): Promise<void> {
    await stop(this.process);
  }

  /** Starts the node again. It has the same address only if it has fixed ports. */
  async restart(): Promise<void> {
    await this.run();
    await this.dev("setInterval", { milliseconds: 300 });
  }

  async stop(): Promise<void> {
    await stop(this.process);
    await rm(this.home, { recursive: true, force: true });
  }
}
