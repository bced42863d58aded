import { mkdir, readFile, writeFile } from "node:fs/promises";
import { dirname, join } from "node:path";
import type { Hex } from "viem";
import { parse, stringify } from "yaml";
import { inCheckout } from "./checkout.ts";
import type { Processes } from "./processes.ts";

const CLI = inCheckout("hyperlane/node_modules/.bin/hyperlane");

/** Hyperlane's CLI, with a folder in place of the public registry of chains and deployments. */
export class Registry {
  private readonly processes: Processes;
  readonly folder: string;
  private readonly key: Record<string, Hex>;

  constructor(processes: Processes, folder: string, key: Hex, variable = "HYP_KEY") {
    this.processes = processes;
    this.folder = folder;
    this.key = { [variable]: key };
  }

  async write(path: string, value: unknown): Promise<void> {
    await mkdir(dirname(join(this.folder, path)), { recursive: true });
    await writeFile(join(this.folder, path), stringify(value));
  }

  async read<T>(path: string): Promise<T> {
    return parse(await readFile(join(this.folder, path), "utf8"));
  }

  hyperlane(...args: string[]): Promise<string> {
    // None of the user's settings, keys or proxies.
    const env = { HOME: this.folder, ...this.key, HYPERLANE_SKIP_VERSION_CHECK: "1" };
    const line = [
      "--import",
      import.meta.resolve("./offline.ts"),
      CLI,
      ...args,
      "--registry",
      this.folder,
      "--yes",
    ];
    return this.processes.run(`hyperlane ${args.join(" ")}`, process.execPath, line, {
      cwd: this.folder,
      env,
    });
  }
}
