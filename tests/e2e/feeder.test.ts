// The keeper as a feeder, with mocks of the price services and bad nodes. Only two feeders of the unfed coin report
// here, so it gets no price.

import assert from "node:assert/strict";
import { randomUUID } from "node:crypto";
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { before, describe, type TestContext, test } from "node:test";

import * as chain from "./chain.ts";
import { type Exchanges, mockExchanges, SERVICES } from "./exchanges.ts";
import { exit, failure, home, marsd, output } from "./marsd.ts";
import * as protocol from "./protocol.ts";
import { unfed, withTestSettings } from "./stage.ts";
import { PUBLIC_NODE, unreliableNode } from "./unreliable.ts";

const env = { PRICE_KEY: "paid-for" };

interface Finding {
  about: string;
  text: string;
  ok: boolean;
}

/** Starts the mocks. `config` writes a keeper file whose presets all lead to them. */
async function exchanges(
  t: TestContext,
): Promise<{ mocks: Exchanges; config: (...sections: string[]) => string[] }> {
  const mocks = await mockExchanges();
  t.after(mocks.close);
  const config = (...sections: string[]): string[] => {
    const file = join(home, `${randomUUID()}.toml`);
    writeFileSync(file, [...sections, mocks.endpoints].join("\n"));
    return ["--config", file];
  };
  return { mocks, config };
}

const feeder = (key: string, ...nodes: string[]): string =>
  `[chain]\nnodes = ${JSON.stringify(nodes)}\nkey = "keeper"\nmax_gas_price = "0.1umars"\nmax_daily_spend = "50MARS"\n` +
  `[feed]\nkeys = ["${key}"]`;
const asset = (name: string, ...sources: string[]): string =>
  `[[asset]]\nname = "${name}"\nmin_sources = 1\nsources = [${sources}]`;

async function check(config: string[]): Promise<Finding[]> {
  const { stdout, stderr } = await marsd(["keeper", "check", ...config, "--output", "json"], undefined, env);
  return JSON.parse(stdout || assert.fail(stderr));
}

const problems = (found: Finding[]): string[] =>
  found
    .filter(({ ok }) => !ok)
    .map(({ about }) => about.replace(chain.address("feeder1"), "feeder1"))
    .sort();

async function reported(role: chain.Role): Promise<string | undefined> {
  const { feeds } = await chain.reader.queryContractSmart(protocol.oracle, { feeds: { asset: unfed.asset } });
  return (feeds as { feeder: string; price: string }[]).find((feed) => feed.feeder === chain.address(role))
    ?.price;
}

describe("a feeder", { concurrency: true }, () => {
  before(withTestSettings);

  test("has prices for BTC and USDC from the example as it stands, and learns which assets it omits", async (t) => {
    const { config } = await exchanges(t);
    const found = await check(config(await output("keeper", "example")));
    assert.deepEqual(problems(found), ["BUSD by feeder1", "XMS by feeder1"]);
    assert.deepEqual(
      found.flatMap(({ about }) => /^price of (.*)/.exec(about)?.[1] ?? []),
      ["BTC", "USDC"],
    );
  });

  test("reads every preset in US dollars, with keys from the environment", async (t) => {
    const { mocks, config } = await exchanges(t);
    const keyed = [
      '{ preset = "coingecko", key_env = "PRICE_KEY" }',
      '{ preset = "pyth", market = "BTC", key_env = "PRICE_KEY" }',
    ];
    const btc = asset("BTC", '"coinbase", "kraken", "bitstamp", "okx", "binance"', ...keyed);
    const found = await check(
      config(feeder("feeder1"), btc, '[[quote]]\nname = "USDT"\nmin_sources = 1\nsources = ["kraken"]'),
    );
    assert.deepEqual(
      found.filter(({ about }) => about.startsWith("BTC from")),
      SERVICES.map((service) => ({ about: `BTC from ${service}`, text: "60000 USD", ok: true })),
    );
    const keys = mocks.requests.flatMap(
      ({ headers }) => headers.authorization ?? headers["x-cg-demo-api-key"] ?? [],
    );
    assert.deepEqual(keys.sort(), ["Bearer paid-for", "paid-for"]);
  });

  test("finds an absurd price and duplicates in its check", async (t) => {
    const { mocks, config } = await exchanges(t);
    mocks.prices["BTC"] = 6e12;
    const btc = asset("BTC", '"kraken"', '{ preset = "kraken", market = "XBTUSD", name = "again" }');
    const found = problems(await check(config(feeder("feeder1"), btc, btc)));
    assert.deepEqual(found, [
      "BTC",
      "BTC from again",
      "BTC from kraken",
      "BUSD by feeder1",
      "USDC by feeder1",
      "XMS by feeder1",
    ]);
  });

  test("fails with the cause if it could report nothing", async (t) => {
    const { config } = await exchanges(t);
    const { status, stderr } = await marsd([
      "keeper",
      "once",
      "feed",
      ...config(feeder("staker"), asset("MARS", '"kraken"')),
    ]);
    assert.equal(status, exit.notFound);
    assert.match(stderr, /MARS from kraken: no price: .*Unknown asset pair/);
  });

  test("reports a large move in one run, through a lagging and a public node", async (t) => {
    const { mocks, config } = await exchanges(t);
    const nodes = [
      await unreliableNode(chain.rpc, { lag: 5, alwaysLags: true }),
      await unreliableNode(chain.rpc, PUBLIC_NODE),
    ];
    for (const node of nodes) t.after(node.close);
    for (const price of [1.25, 1]) {
      mocks.prices["MARS"] = price;
      await chain.catchUp(5);
      await output(
        "keeper",
        "once",
        "feed",
        ...config(feeder("staker", ...nodes.map(({ url }) => url)), asset("MARS", '"bitstamp"')),
      );
      assert.equal(await reported("staker"), String(price));
    }
  });

  test("stops waiting for a report that has expired", async (t) => {
    const { config } = await exchanges(t);
    const node = await unreliableNode(chain.rpc, { dropBroadcast: 1 });
    t.after(node.close);
    const file = config(feeder("keeper", node.url), asset("MARS", '{ command = ["echo", "1.01"] }'));
    const { status, message } = await failure("keeper", "once", "feed", ...file);
    assert.match(message, /never can be: it expired after block/);
    assert.deepEqual([status, node.transactions.size], [exit.rejected, 1]);
  });

  test("keeps to intervals and Retry-After, logs a failing source once, and publishes no key", async (t) => {
    const { mocks, config } = await exchanges(t);
    mocks.prices["MARS"] = 1;
    mocks.failing.binance = 429;
    // The chain's ports are fixed ones that the system never hands out, and it does not use this one.
    const address = `127.0.0.1:${Number(new URL(chain.rpc).port) + 1}`;
    const sources = [
      '{ preset = "bitstamp", interval = "1s" }',
      '{ preset = "kraken", interval = "5m" }',
      `{ url = "${mocks.url}/binance/paid-for?key=\${PRICE_KEY}", path = "/price", interval = "1s" }`,
    ];
    const file = config(feeder("voter"), asset("MARS", ...sources), `[watch]\nmetrics = "${address}"`);
    const asked = (name: string): number => mocks.requests.filter(({ service }) => service === name).length;
    const stop = new AbortController();
    t.after(() => stop.abort());
    const running = marsd(["keeper", "run", "feed", ...file], stop.signal, env);
    await chain.eventually("three rounds", async () => asked("bitstamp") >= 3);
    const metrics = await (await fetch(`http://${address}/metrics`)).text();
    stop.abort();
    const { stderr } = await running;
    assert.deepEqual(
      [asked("kraken"), asked("binance"), stderr.match(/HTTP status 429/g)?.length],
      [1, 1, 1],
    );
    assert.match(metrics, /mars_keeper_price_usd\{asset="MARS",source="kraken"\} 1\n/);
    assert.doesNotMatch(metrics + stderr, /paid-for/);
  });
});
