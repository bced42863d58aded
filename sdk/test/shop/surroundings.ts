// What a shop server talks to: a node that knows one merchant, a webhook and a rate source.

import { once } from "node:events";
import { createServer, type IncomingMessage } from "node:http";
import type { AddressInfo } from "node:net";
import { text } from "node:stream/consumers";
import { onTestFinished } from "vitest";

import type { PaymentResponse } from "../../src/schema/payments.js";
import { decodeFields, encodeFields, fromHex, toText } from "../../src/wire.js";
import { abci, node, type Request } from "../node.js";

export type Payment = Pick<PaymentResponse, "invoice" | "payer" | "usdm" | "refunded"> &
  Partial<PaymentResponse>;
export type Merchant = {
  key: string;
  payout: string;
  payments: Payment[];
  /** Those that have a date. */
  refunds: Omit<Payment, "payer">[];
  /** That of the newest block, in seconds. */
  time: number;
  chainId?: string;
  /** Queries go to a node that is a block behind, and has only this many payments. */
  lagsAt?: number | undefined;
  /** The cw2 versions that are not 0.23.0, by address. An error is the node's answer. */
  versions?: Record<string, string | Error>;
  /** How often the node was asked for its newest block, and how many payments it has listed. */
  served: { blocks: number; payments: number };
};

export async function listen(
  respond: (request: IncomingMessage, body: string) => Response | Promise<Response>,
): Promise<string> {
  const server = createServer(async (request, response) => {
    const reply = await respond(request, await text(request));
    response.writeHead(reply.status, Object.fromEntries(reply.headers)).end(await reply.text());
  });
  await once(server.listen(0, "127.0.0.1"), "listening");
  onTestFinished(() => server.close().closeAllConnections());
  return `http://127.0.0.1:${(server.address() as AddressInfo).port}`;
}

function answer(merchant: Merchant, { method, params }: Request): unknown {
  const { key, payout, refunds, time, chainId = "mars-test-1", lagsAt, served } = merchant;
  if (method === "status") {
    served.blocks++;
    const sync_info = { latest_block_height: "7", latest_block_time: new Date(time * 1000).toISOString() };
    return { node_info: { network: chainId }, sync_info };
  }
  const fields = decodeFields(fromHex(params.data ?? ""));
  const payments = merchant.payments.slice(0, lagsAt);
  const reply = (value: object) =>
    abci(fromHex(encodeFields(JSON.stringify(value))), lagsAt === undefined ? 7 : 6);
  if (params.path?.endsWith("RawContractState")) {
    const version = merchant.versions?.[toText(fields.get(1)?.[0])] ?? "0.23.0";
    return version instanceof Error ? version : reply({ contract: "mars:any", version });
  }
  const query = JSON.parse(toText(fields.get(2)?.[0]));
  const { start_after, limit } = query.payments ?? query.refunds ?? {};
  const page = <T>(list: T[]) => list.slice(start_after, start_after + limit);
  if (query.invoice) return reply({ payment: payments.find(({ invoice }) => invoice === query.invoice.id) });
  if (query.refunds) return reply({ refunds: page(refunds) });
  if (query.payments) {
    served.payments += page(payments).length;
    return reply({ payments: page(payments) });
  }
  const refunded = `${payments.reduce((sum, each) => sum + BigInt(each.refunded), 0n)}`;
  return reply({ details: { name: "Mars Cafe", payout, keys: [key] }, payments: payments.length, refunded });
}

/** The address of a node, which follows changes to `merchant`. */
export const nodeOf = (merchant: Merchant): Promise<string> =>
  listen((_, body) => node((request) => answer(merchant, request))(JSON.parse(body)));

export type Call = { headers: Record<string, string>; body: string };

export type Hook = {
  url: string;
  /** The accepted requests. */
  calls: Call[];
  /** Its response for an order. It accepts everything until a test replaces this. */
  respond: (order: string) => Response | Promise<Response>;
};

export async function webhook(): Promise<Hook> {
  const url = await listen(async ({ headers }, body) => {
    const response = await hook.respond(JSON.parse(body).id);
    if (response.ok) hook.calls.push({ headers: headers as Call["headers"], body });
    return response;
  });
  const hook: Hook = { url, calls: [], respond: () => new Response() };
  return hook;
}
