import { once } from "node:events";
import { type IncomingMessage, request } from "node:http";
import { json } from "node:stream/consumers";
import { expect, test } from "vitest";

import { runningShop } from "./server.js";

/** Unlike `fetch`, it can set `Host`. */
async function call(method: string, url: string, headers: Record<string, string>) {
  const sent = request(url, { method, headers }).end();
  const [response] = (await once(sent, "response")) as [IncomingMessage];
  return { ...((await json(response)) as object), status: response.statusCode };
}

test("a web page can neither order nor read", async () => {
  const shop = await runningShop();
  for (const [headers, reason] of [
    [{ origin: "https://news.example" }, 'the Origin "https://news.example"'],
    [{ origin: shop.url }, `the Origin "${shop.url}"`],
    [{ origin: "null" }, 'the Origin "null"'],
    [{ host: "news.example:8300" }, 'the Host "news.example:8300" is not localhost'],
    [{ host: "localhost.news.example" }, "a proxy must set it to 127.0.0.1"],
    [{ host: "127.0.0.1.news.example" }, "a proxy must set it to 127.0.0.1"],
    [{ host: "0.0.0.0:8300" }, "a proxy must set it to 127.0.0.1"],
    [{ "sec-fetch-site": "cross-site" }, "of other sites"],
    [{ "sec-fetch-site": "none", "sec-purpose": "prefetch" }, "of other sites"],
  ] as const) {
    const refusal = { status: 403, error: expect.stringContaining(reason) };
    expect(await call("POST", `${shop.url}/orders?id=1001&usdm=0.01`, headers)).toEqual(refusal);
    expect(await call("GET", `${shop.url}/statement?period=2026-01`, headers)).toEqual(refusal);
  }
  expect(await shop.order("id=1001&usdm=25")).toMatchObject({ status: 201 });
});

test("programs, proxies and an address typed into a browser are answered", async () => {
  const shop = await runningShop();
  await shop.order("id=1001&usdm=25");
  for (const headers of [
    { host: "localhost:8300" },
    { host: "127.0.0.1" },
    { host: "[::1]:8300" },
    { "sec-fetch-site": "none" },
  ])
    expect(await call("GET", `${shop.url}/orders/1001`, headers)).toMatchObject({ status: 200, paid: false });
});
