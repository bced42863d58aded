import type { ChildProcess } from "node:child_process";
import { cp, mkdtemp, readFile, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import type { NetworkFile } from "mars-sdk";

import { call, type Environment, repository, start, stop } from "./processes";

const KEYS = "keyring-test";

type Endpoints = { rpc: string; rest: string };

/** An embedded chain in memory, on free ports, with its own test keys and network file. */
export class Chain {
  readonly home: string;
  readonly env: Environment;
  rpc = "";
  private process: ChildProcess | undefined;
  private deployed: Buffer | undefined;

  private constructor(home: string) {
    this.home = home;
    this.env = { MARSD_HOME: home, MARSD_NETWORK: join(home, "network.json"), MARSD_KEYRING_BACKEND: "test" };
  }

  static async start(): Promise<Chain> {
    const chain = new Chain(await mkdtemp(join(tmpdir(), "mars-app-")));
    await chain.run(["--rpc-port", "0", "--rest-port", "0"]);
    return chain;
  }

  private async run(ports: string[]): Promise<void> {
    // Time advances with blocks, not with the clock, so that short voting periods work on a slow machine.
    const args = [
      "start",
      "--memory",
      "--step",
      "100ms",
      "--grpc-port",
      "0",
      "--metrics-port",
      "0",
      "--no-faucet",
      "--log-level",
      "warn",
      ...ports,
    ];
    const [process, endpoints] = await start<Endpoints>(args, this.env);
    this.process = process;
    this.rpc = endpoints.rpc;
    const file = JSON.parse(
      await readFile(`${repository}packages/marsd/assets/network.json`, "utf8"),
    ) as NetworkFile;
    await this.writeNetwork({
      ...file,
      apis: { rpc: [{ address: endpoints.rpc }], rest: [{ address: endpoints.rest }] },
    });
  }

  /** Saves chain, network file and keys to a folder. */
  async save(folder: string): Promise<void> {
    const dump = await fetch(`${this.rpc}/dev/dump`);
    await writeFile(join(folder, "chain"), Buffer.from(await dump.arrayBuffer()));
    await cp(this.home, folder, { recursive: true });
  }

  /** Loads a chain that was saved to a folder. */
  async load(folder: string): Promise<void> {
    const dump = await readFile(join(folder, "chain"));
    const network = JSON.parse(await readFile(join(folder, "network.json"), "utf8")) as NetworkFile;
    await cp(join(folder, KEYS), join(this.home, KEYS), { recursive: true });
    this.deployed = dump;
    await this.restore(dump);
    const { apis } = await this.network();
    await this.writeNetwork({ ...network, apis });
  }

  private async restore(dump: Buffer): Promise<void> {
    const response = await fetch(`${this.rpc}/dev/load`, { method: "POST", body: new Uint8Array(dump) });
    if (!response.ok) throw new Error(await response.text());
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

  /** Starts the node again on the same ports, as it was after the deployment. */
  async restart(): Promise<void> {
    const network = await this.network();
    const port = (apis: { address: string }[]) => new URL(apis[0]?.address ?? "").port;
    await this.run(["--rpc-port", port(network.apis.rpc), "--rest-port", port(network.apis.rest)]);
    await this.writeNetwork(network);
    if (this.deployed !== undefined) await this.restore(this.deployed);
    await this.dev("setInterval", { milliseconds: 300 });
  }

  async stop(): Promise<void> {
    await stop(this.process);
    await rm(this.home, { recursive: true, force: true });
  }
}
