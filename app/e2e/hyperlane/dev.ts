import { type ChildProcess, spawn } from "node:child_process";
import { mkdtemp, readFile, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { Mars, Rpc } from "mars-sdk";
import { vi } from "vitest";
import { TEST_LIMIT } from "../limits";
import { call, marsd, repository, stop } from "../processes";

const PORT_OFFSET = 3_600;
export const APP = `http://127.0.0.1:${8180 + PORT_OFFSET}`;

type Remote = { domain: number; rpc: string; token: string };
type Ready = { network: string; home: string; chains: [Remote] };

const readJson = async (path: string) => JSON.parse(await readFile(path, "utf8"));

/** `mars-hyperlane dev`: a Mars chain with the app, anvil with Hyperlane's contracts, and deliveries between them. */
export class Dev {
  readonly mars: Mars;
  readonly rpc: string;
  readonly ethereum: Remote;
  readonly stop: () => Promise<void>;
  private readonly home: string;

  private constructor({ home, chains }: Ready, mars: Mars, end: () => Promise<void>) {
    this.mars = mars;
    this.rpc = mars.rpc.address;
    this.ethereum = chains[0];
    this.home = home;
    this.stop = end;
  }

  static async start(): Promise<Dev> {
    const folder = await mkdtemp(join(tmpdir(), "mars-hyperlane-"));
    const file = join(folder, "ready.json");
    const options = {
      home: join(folder, "home"),
      "port-offset": PORT_OFFSET,
      "ready-file": file,
      chains: "ethereum",
    };
    const args = Object.entries(options).flatMap(([name, value]) => [`--${name}`, `${value}`]);
    const child = spawn(`${repository}hyperlane/run`, ["dev", ...args], {
      env: { ...process.env, MARSD: marsd },
      stdio: ["ignore", "ignore", "inherit"],
    });
    const end = async () => {
      await stop(child);
      await rm(folder, { recursive: true, force: true });
    };
    try {
      const ready = await whenReady(child, file);
      return new Dev(ready, new Mars(await readJson(ready.network)), end);
    } catch (error) {
      await end();
      throw error;
    }
  }

  marsd = (...args: string[]) =>
    call("marsd", args, { MARSD_HOME: this.home, MARSD_KEYRING_BACKEND: "test" });

  anvil = <T>(method: string, ...params: unknown[]): Promise<T> =>
    new Rpc(this.ethereum.rpc).call(method, params);

  /** Delivers nothing while `meanwhile` runs. */
  async holding(meanwhile: () => Promise<void>): Promise<void> {
    const file = join(this.home, "..", "hold");
    await writeFile(file, "");
    await meanwhile().finally(() => rm(file));
  }

  /** Refills the limits of both chains. */
  async skipDay(): Promise<void> {
    await this.mars.rpc.call("dev_increaseTime", { seconds: 86_400 });
    await this.mars.rpc.call("dev_mine", { blocks: 1 });
    await this.anvil("evm_increaseTime", 86_400);
    await this.anvil("evm_mine");
  }
}

const whenReady = (child: ChildProcess, file: string): Promise<Ready> =>
  vi.waitUntil(
    () => {
      if (child.exitCode !== null) throw new Error(`mars-hyperlane dev ended with code ${child.exitCode}`);
      return readJson(file).catch(() => undefined);
    },
    { timeout: TEST_LIMIT, interval: 500 },
  );
