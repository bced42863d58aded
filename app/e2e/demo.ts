// The demo, as `marsd up --demo` runs it.

import { mkdtemp, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";

import type { NetworkFile } from "mars-sdk";
import { call, start, stop } from "./processes";
import { Stage } from "./stage";

/** Also returns the link of the invoice that the start prints. */
export async function startDemo() {
  const home = await mkdtemp(join(tmpdir(), "mars-demo-"));
  const [process, { rpc, app, invoice }] = await start<Record<"rpc" | "app" | "invoice", string>>(
    "up --demo --rpc-port 0 --rest-port 0 --grpc-port 0".split(" "),
    { MARSD_HOME: home },
  );
  const chain = {
    rpc,
    async stop() {
      await stop(process);
      await rm(home, { recursive: true, force: true });
    },
  };
  const env = { MARSD_HOME: home, MARSD_KEYRING_BACKEND: "test" };
  return {
    demo: await Stage.of(chain, app),
    invoice,
    network: async (): Promise<NetworkFile> => (await fetch(`${app}/network.json`)).json(),
    addressOf: async (name: string) => (await call("marsd", ["keys", "show", name, "--address"], env)).trim(),
  };
}
