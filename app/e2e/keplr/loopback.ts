// Keplr's and Injective's packages know their makers' servers. Imported before them, this file keeps the process on
// this machine: it refuses every other host before any lookup, and fails the test that asked for one.

import { Socket } from "node:net";
import { afterEach, expect } from "vitest";

const refused: string[] = [];

function requireLocal(host: string): void {
  if (["127.0.0.1", "localhost"].includes(host)) return;
  refused.push(host);
  throw new Error(`${host} is not this machine`);
}

const { fetch } = globalThis;
globalThis.fetch = async (request, options) => {
  requireLocal(new URL(request instanceof Request ? request.url : request).hostname);
  return fetch(request, { ...options, redirect: "error" });
};

// For WebSockets, and for libraries that do not use `fetch`.
Socket.prototype.connect = new Proxy(Socket.prototype.connect, {
  apply(connect, socket, all) {
    const [first, second] = all.flat();
    requireLocal(first.host ?? (typeof second === "string" ? second : "localhost"));
    return Reflect.apply(connect, socket, all);
  },
});

afterEach(() => expect(refused.splice(0)).toEqual([]));
