// The demo, as `marsd up --demo` runs it.

import { mkdtemp, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";

import { start, stop } from "./processes";
import { type AnyChain, Stage } from "./stage";

/** Also returns the link of the invoice that the start prints. */
export async function startDemo(): Promise<{ demo: Stage<AnyChain>; invoice: string }> {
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
  return { demo: await Stage.of(chain, app), invoice };
}
