import { once } from "node:events";
import { createServer } from "node:net";
import { Failure } from "../errors.ts";

export const LOOPBACK = "127.0.0.1";

/** Everybody knows the keys of `dev`, so they must never sign for another machine's chain. */
export function requireLoopback(host: string): void {
  if (host !== LOOPBACK) throw new Failure("input", `Local chains use only ${LOOPBACK}, not ${host}.`);
}

/** Otherwise somebody else's node would answer, and get the deployment. */
export async function requireFreePort(port: number): Promise<void> {
  const probe = createServer().listen(port, LOOPBACK);
  await once(probe, "listening").catch(({ code }) => {
    throw new Failure(
      "local_chain",
      `Port ${port} is not free (${code}). Stop its process, or pass --port-offset.`,
    );
  });
  await once(probe.close(), "close");
}
