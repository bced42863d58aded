// Clients of the nginx that tests/manual/setups/testnet.sh starts. nginx tells them apart by their loopback addresses.

import assert from "node:assert/strict";
import { once } from "node:events";
import { type IncomingHttpHeaders, type IncomingMessage, request } from "node:http";
import { connect } from "node:http2";
import { createConnection, type Socket } from "node:net";
import { text } from "node:stream/consumers";

export const SIMULATE = "/cosmos.tx.v1beta1.Service/Simulate";

export interface Answer {
  status: number | undefined;
  headers: IncomingHttpHeaders;
  body: string;
}

const setting = (name: string) => new URL(process.env[name] ?? assert.fail(`${name} is not set`));
const proxy = setting("PROXY");

export const call = (method: string, params: object = {}) =>
  JSON.stringify({ jsonrpc: "2.0", id: 1, method, params });

export class Client {
  private readonly localAddress: string;

  constructor(number: number) {
    this.localAddress = `127.0.0.${number}`;
  }

  /** Starts a request, which the caller must end. */
  open(method: string, path: string, headers: Record<string, string> = {}) {
    const sent = request(proxy, {
      method,
      path,
      headers: { origin: "http://localhost", "content-type": "application/json", ...headers },
      localAddress: this.localAddress,
      agent: false,
    });
    const answer = new Promise<IncomingMessage>((resolve, reject) =>
      sent.on("response", resolve).on("error", reject),
    ).then(
      async (got): Promise<Answer> => ({
        status: got.statusCode,
        headers: got.headers,
        body: await text(got),
      }),
    );
    return { sent, answer };
  }

  send(method: string, path: string, body = "", headers: Record<string, string> = {}): Promise<Answer> {
    const { sent, answer } = this.open(method, path, headers);
    sent.end(body);
    return answer;
  }

  /** Opens a websocket, which the caller must destroy, or returns the refusal. */
  websocket(): Promise<Socket | Answer> {
    const { sent, answer } = this.open("GET", "/websocket", {
      connection: "upgrade",
      upgrade: "websocket",
      "sec-websocket-version": "13",
      "sec-websocket-key": Buffer.alloc(16).toString("base64"),
    });
    return Promise.race([answer, once(sent.end(), "upgrade").then(([, socket]) => socket)]);
  }

  /** Calls a gRPC method with an empty message. */
  async grpc(path: string): Promise<Answer> {
    const url = setting("GRPC_PROXY");
    const socket = createConnection({
      host: url.hostname,
      port: Number(url.port),
      localAddress: this.localAddress,
    });
    const session = connect(url, { createConnection: () => socket });
    const stream = session.request({ ":method": "POST", ":path": path, "content-type": "application/grpc" });
    try {
      const [headers] = await once(stream.end(Buffer.alloc(5)), "response");
      const status = headers[":status"];
      return { status, headers, body: status === 200 ? await text(stream) : "" };
    } finally {
      session.destroy();
    }
  }
}
