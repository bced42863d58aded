// The demo, as `marsd up --demo` runs it.

import { mkdtemp, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";

import { Chain } from "./chain";
import { start, stop } from "./processes";
import { type AnyChain, Stage } from "./stage";

const UP = "up --demo --rpc-port 0 --rest-port 0 --grpc-port 0".split(" ");
type Started = Record<"rpc" | "app" | "invoice", string>;

/** The demo's chain without its feeders and keeper, so that only the test changes it. `invoice` is a path. */
export async function stillDemo(): Promise<{ demo: Stage; invoice: string }> {
  const home = await mkdtemp(join(tmpdir(), "mars-demo-"));
  try {
    const [process, { app, invoice }] = await start<Started>(UP, { MARSD_HOME: home });
    await stop(process);
    const chain = await Chain.start(home);
    await chain.dev("setInterval", { milliseconds: 300 });
    await chain.feed();
    const [server, { app: url }] = await start<Started>(["app", "--port", "0"], chain.env);
    return { demo: await Stage.of(chain, url, server), invoice: invoice.slice(new URL(app).origin.length) };
  } finally {
    await rm(home, { recursive: true, force: true });
  }
}

/** Also returns the link of the invoice that the start prints. */
export async function startDemo(): Promise<{ demo: Stage<AnyChain>; invoice: string }> {
  const home = await mkdtemp(join(tmpdir(), "mars-demo-"));
  const [process, { rpc, app, invoice }] = await start<Started>(UP, { MARSD_HOME: home });
  const chain = {
    rpc,
    async stop() {
      await stop(process);
      await rm(home, { recursive: true, force: true });
    },
  };
  return { demo: await Stage.of(chain, app), invoice };
}
