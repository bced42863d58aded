import { Failure } from "../errors.ts";

export const LOOPBACK = "127.0.0.1";

/** Everybody knows the keys of `dev`, so they must never sign for another machine's chain. */
export function requireLoopback(host: string): void {
  if (host !== LOOPBACK) throw new Failure("input", `Local chains use only ${LOOPBACK}, not ${host}.`);
}
