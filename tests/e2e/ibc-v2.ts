// A node on which every IBC coin came from Ethereum over IBC v2, as ibc-go 10 describes it.

import { createServer } from "node:http";
import { text } from "node:stream/consumers";

import { BinaryWriter } from "cosmjs-types/binary";

import { type Listening, listen } from "./loopback.ts";

/** Encodes a message from its texts and nested messages, by field number. */
function message(fields: Record<number, string | Uint8Array>): Uint8Array {
  const writer = BinaryWriter.create();
  for (const [number, value] of Object.entries(fields))
    writer.uint32((Number(number) << 3) | 2).bytes(Buffer.from(value));
  return writer.finish();
}

/** Forwards all other requests to `rpc`. */
export function withIbcV2(rpc: string, status: "Active" | "Frozen"): Promise<Listening> {
  const hop = message({ 1: "transfer", 2: "08-wasm-1369" });
  const responses: Record<string, string | Uint8Array> = {
    "/ibc.applications.transfer.v1.Query/Denom": message({ 1: "0x2260", 3: hop }),
    "/ibc.core.client.v1.Query/ClientState": message({
      1: "/ibc.lightclients.wasm.v1.ClientState",
      2: "opaque",
    }),
    "/ibc.core.client.v1.Query/ClientStatus": status,
  };
  return listen(
    createServer(async (request, response) => {
      const body = await text(request);
      const { id, params } = JSON.parse(body) as { id: unknown; params?: { path?: string } };
      const known = responses[params?.path ?? ""];
      if (!known) return void response.end(await (await fetch(rpc, { method: "POST", body })).text());
      const value = Buffer.from(message({ 1: known })).toString("base64");
      response.end(JSON.stringify({ jsonrpc: "2.0", id, result: { response: { code: 0, value } } }));
    }),
  );
}
