import { onTestFinished, vi } from "vitest";

import { toBase64 } from "../src/wire.js";

export type Request = { id: number; method: string; params: Record<string, string> };

/** Replaces `fetch` and the timers for one test. */
export function serve(
  respond: (body: Request | Request[], address: string, signal: AbortSignal) => Response | Promise<Response>,
): void {
  vi.useFakeTimers().setTimerTickMode("nextTimerAsync");
  vi.stubGlobal("fetch", async (address: string, { body, signal }: { body: string; signal: AbortSignal }) =>
    respond(JSON.parse(body), address, signal),
  );
  onTestFinished(() => {
    if (vi.isFakeTimers()) vi.setTimerTickMode("manual").useRealTimers().unstubAllGlobals();
  });
}

/** A node that gives these results, and reports an `Error` as its own. */
export const node =
  (result: (request: Request) => unknown) =>
  (body: Request | Request[]): Response => {
    const reply = (request: Request) => {
      const made = result(request);
      return {
        id: request.id,
        ...(made instanceof Error ? { error: { data: made.message } } : { result: made }),
      };
    };
    return Response.json(Array.isArray(body) ? body.map(reply) : reply(body));
  };

/** The result of `abci_query`: a value, or the text of an error. */
export const abci = (value: Uint8Array | string, height = 7) => ({
  response:
    typeof value === "string" ? { code: 6, log: value } : { value: toBase64(value), height: `${height}` },
});
