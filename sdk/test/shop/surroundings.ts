// What a shop server talks to: a node that knows one merchant, and a webhook.

import { once } from "node:events";
import { createServer, type IncomingMessage } from "node:http";
import type { AddressInfo } from "node:net";
import { text } from "node:stream/consumers";
import { onTestFinished } from "vitest";

import type { PaymentResponse } from "../../src/schema/payments.js";
import { decodeFields, encodeFields, fromHex, toText } from "../../src/wire.js";
import { abci, node, type Request } from "../node.js";

export type Payment = Pick<PaymentResponse, "invoice" | "payer" | "usdm" | "refunded">;
/** `time` is that of the newest block, in seconds. */
export type Merchant = { key: string; payout: string; payments: Payment[]; time: number };

async function listen(respond: (request: IncomingMessage, body: string) => Response): Promise<string> {
  const server = createServer(async (request, response) => {
    const reply = respond(request, await text(request));
    response.writeHead(reply.status).end(await reply.text());
  });
  await once(server.listen(0, "127.0.0.1"), "listening");
  onTestFinished(() => server.close().closeAllConnections());
  return `http://127.0.0.1:${(server.address() as AddressInfo).port}`;
}

function answer({ key, payout, payments, time }: Merchant, { method, params }: Request): unknown {
  if (method === "status") {
    const sync_info = { latest_block_height: "7", latest_block_time: new Date(time * 1000).toISOString() };
    return { node_info: { network: "mars-test-1" }, sync_info };
  }
  const query = JSON.parse(toText(decodeFields(fromHex(params.data ?? "")).get(2)?.[0]));
  const refunded = `${payments.reduce((sum, each) => sum + BigInt(each.refunded), 0n)}`;
  const value = query.payments
    ? { payments: payments.slice(query.payments.start_after) }
    : { details: { name: "Mars Cafe", payout, keys: [key] }, payments: payments.length, refunded };
  return abci(fromHex(encodeFields(JSON.stringify(value))));
}

/** The address of a node, which follows changes to `merchant`. */
export const nodeOf = (merchant: Merchant): Promise<string> =>
  listen((_, body) => node((request) => answer(merchant, request))(JSON.parse(body)));

export type Call = { headers: Record<string, string>; body: string };

/** A webhook that accepts everything. */
export async function webhook(): Promise<{ url: string; calls: Call[] }> {
  const calls: Call[] = [];
  const url = await listen(({ headers }, body) => {
    calls.push({ headers: headers as Call["headers"], body });
    return new Response();
  });
  return { url, calls };
}
