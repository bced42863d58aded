// Mocks of the price services that the keeper has presets for, with the paths and responses that they document.

import { createServer, type IncomingHttpHeaders } from "node:http";

import { type Listening, listen } from "./loopback.ts";

export const SERVICES = ["coinbase", "kraken", "bitstamp", "okx", "binance", "coingecko", "pyth"] as const;
export type Service = (typeof SERVICES)[number];

export interface Exchanges extends Listening {
  /** US dollars by symbol. Can be changed while the mocks run. Pyth's feed ids are these symbols too. */
  prices: Record<string, number>;
  /** Services that respond with this HTTP status. A 429 comes with `Retry-After: 3600`. */
  failing: Partial<Record<Service, number>>;
  requests: { service: Service; url: string; headers: IncomingHttpHeaders }[];
  /** The section of a keeper file that sends every preset to these mocks. */
  endpoints: string;
}

type Response = [status: number, body: unknown];

const COINGECKO_IDS: Record<string, string> = { bitcoin: "BTC", "usd-coin": "USDC", tether: "USDT" };

/** The price of a market like `BTC-USD`, `XBTUSD` or `btcusdt`, if it exists. */
function quote(prices: Record<string, number>, market: string | null | undefined): string | undefined {
  const [, base = "", unit = ""] =
    /^(\w+?)-?(USDT?)$/.exec(market?.toUpperCase().replace("XBT", "BTC") ?? "") ?? [];
  const [price, per] = [prices[base], unit === "USD" ? 1 : prices[unit]];
  return price && per ? (price / per).toFixed(8) : undefined;
}

function respond(prices: Record<string, number>, url: URL, headers: IncomingHttpHeaders): Response {
  const seconds = Math.floor(Date.now() / 1000);
  const query = url.searchParams;
  const market = /\/(?:products|v2\/ticker)\/([^/]+)/.exec(url.pathname)?.[1];
  switch (url.pathname) {
    case `/coinbase/products/${market}/ticker`: {
      if (!headers["user-agent"]) return [400, { message: "User-Agent header is required." }];
      const price = market === "USDC-USD" ? undefined : quote(prices, market);
      return price
        ? [200, { price, time: new Date().toISOString().replace("Z", "123456Z") }]
        : [404, { message: "NotFound" }];
    }
    case "/kraken/0/public/Ticker": {
      const price = quote(prices, query.get("pair"));
      // Kraken responds with its own name of the pair.
      const name = String(query.get("pair")).replace("XBTUSD", "XXBTZUSD").replace("USDTUSD", "USDTZUSD");
      return [
        200,
        price
          ? { error: [], result: { [name]: { c: [price, "0.001"] } } }
          : { error: ["EQuery:Unknown asset pair"] },
      ];
    }
    case `/bitstamp/api/v2/ticker/${market}/`: {
      const last = quote(prices, market);
      return last ? [200, { timestamp: String(seconds), last }] : [404, {}];
    }
    case "/okx/api/v5/market/ticker": {
      const last = quote(prices, query.get("instId"));
      if (!last) return [200, { code: "51001", msg: "Instrument ID does not exist", data: [] }];
      return [
        200,
        { code: "0", msg: "", data: [{ instId: query.get("instId"), last, ts: String(Date.now()) }] },
      ];
    }
    case "/binance/api/v3/ticker/price": {
      const price = quote(prices, query.get("symbol"));
      return price
        ? [200, { symbol: query.get("symbol"), price }]
        : [400, { code: -1121, msg: "Invalid symbol." }];
    }
    case "/coingecko/api/v3/simple/price": {
      if (!headers["user-agent"]) return [403, { status: { error_code: 403 } }];
      const id = String(query.get("ids"));
      const usd = prices[COINGECKO_IDS[id] ?? id];
      return [200, usd ? { [id]: { usd, last_updated_at: seconds - 20 } } : {}];
    }
    case "/pyth/v2/updates/price/latest": {
      if (!headers.authorization?.startsWith("Bearer ")) return [401, { error: "no key" }];
      const id = String(query.get("ids[]"));
      const usd = prices[id];
      return usd
        ? [
            200,
            { parsed: [{ id, price: { price: (usd * 1e8).toFixed(0), expo: -8, publish_time: seconds } }] },
          ]
        : [404, {}];
    }
    default:
      return [404, {}];
  }
}

/** Starts all mocks on one port, each under its name. USDT is below a dollar, so a missing conversion shows. */
export async function mockExchanges(): Promise<Exchanges> {
  const server = createServer();
  const listening = await listen(server);
  const mocks: Exchanges = {
    ...listening,
    prices: { BTC: 60_000, USDC: 1, BUSD: 1, USDT: 0.96, XMS: 0.25 },
    failing: {},
    requests: [],
    endpoints: `[endpoints]\n${SERVICES.map((service) => `${service} = "${listening.url}/${service}"\n`).join("")}`,
  };
  server.on("request", ({ url = "", headers }, response) => {
    const service = url.split("/")[1] as Service;
    mocks.requests.push({ service, url, headers });
    const failure = mocks.failing[service];
    const [status, body] = failure ? [failure, {}] : respond(mocks.prices, new URL(url, mocks.url), headers);
    response.writeHead(status, {
      "content-type": "application/json",
      ...(status === 429 && { "retry-after": "3600" }),
    });
    response.end(JSON.stringify(body));
  });
  return mocks;
}
