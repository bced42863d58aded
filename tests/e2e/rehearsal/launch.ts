// Rehearses a launch through unreliable nodes, as docs/operate/public-chain.md describes. Run it with tests/rehearsal.

import assert from "node:assert/strict";
import { cpSync, readFileSync } from "node:fs";
import { join } from "node:path";

import { mockExchanges } from "../exchanges.ts";
import { fillIn } from "../placeholders.ts";
import { PUBLIC_NODE, type UnreliableNode, unreliableNode } from "../unreliable.ts";
import { describeNetwork, type Engine, embedded, newKey, USDC, wasmd } from "./engines.ts";
import { network, Observer } from "./observer.ts";
import { cleanUp, home, MARSD, marsd, run, serve, setting, until, write } from "./programs.ts";

const FORMS = {
  // Longer than the 120 s for which a report counts.
  full: { start: wasmd, retryAfter: 1, mints: 10, feedSeconds: 150, sale: 300_000 },
  short: { start: embedded, retryAfter: 0, mints: 2, feedSeconds: 0, sale: 100_000 },
};
const form = FORMS[setting("MARS_FORM") as keyof typeof FORMS];
const faults = { ...PUBLIC_NODE, seed: Number(setting("MARS_SEED")), retryAfter: form.retryAfter };
const FEEDERS = ["feeder1", "feeder2", "feeder3", "feeder4", "feeder5"];
const FILE = "deploy/launch.toml";
const EXIT = { config: 3, rejected: 6 };

interface Stage {
  engine: Engine;
  observer: Observer;
  /** The node of the network file. */
  proxy: UnreliableNode;
  address(name: string): string;
  /** Waits until the lagging node has seen what happened so far. */
  settle(): Promise<void>;
}

const passed = (text: string): void => console.log(`ok (${Math.round(process.uptime())} s): ${text}`);

async function setUp(): Promise<Stage> {
  for (const folder of ["deploy", "artifacts"]) {
    cpSync(join(setting("MARS_RELEASE"), folder), join(home, folder), { recursive: true, dereference: true });
  }
  describeNetwork();
  const addresses = new Map<string, string>();
  const address = (name: string): string => addresses.get(name) ?? assert.fail(`no account ${name}`);
  for (const name of ["deployer", "user", "peg", ...FEEDERS]) addresses.set(name, await newKey(name));
  const engine = await form.start(address("deployer"), ["user", "peg", ...FEEDERS].map(address));
  addresses.set("guardian", engine.guardian);
  const [observer, proxy] = [await Observer.connect(engine.rpc), await unreliableNode(engine.rpc, faults)];
  describeNetwork(proxy.url);

  write(FILE, fillIn(readFileSync(join(home, "deploy/mainnet.toml"), "utf8"), address, engine.validator));
  return { engine, observer, proxy, address, settle: () => observer.blocks((faults.lag ?? 0) + 1) };
}

async function refuseMistakes({ engine, observer, proxy, address }: Stage): Promise<void> {
  async function refused(file: string, reason: RegExp): Promise<void> {
    const { status, stderr } = await run(MARSD, ["deploy", file, "--yes"]);
    assert.match(stderr, reason);
    assert.equal(status, EXIT.config);
  }
  await refused("deploy/mainnet.toml", /FILL IN.*accounts\.guardian/);
  await refused(
    write("deploy/hasty.toml", 'extends = "launch.toml"\ninit.governance.pace = "test"'),
    /pace = "test"/,
  );
  if (engine.validator) {
    const without = (lines: RegExp): string =>
      write("deploy/weak.toml", readFileSync(join(home, FILE), "utf8").replace(lines, ""));
    await refused(without(/^min_validators.*/m), /lists 1, fewer than 10/);
    await refused(without(/^\[bond\]\n(.+\n)+/m), /needs a \[bond\]/);
  }

  const short = Buffer.from([0x0a, address("user").length, ...Buffer.from(address("user"))]).toString(
    "base64",
  );
  const response = async (): Promise<object> => ({
    response: { code: 0, value: short, height: String(await observer.height()) },
  });
  proxy.faults = {
    ...faults,
    intercept: ({ params }) => (params?.path?.endsWith("/BuildAddress") ? response() : undefined),
  };
  await refused(FILE, /have 20 bytes/);
  proxy.faults = faults;
  assert.equal(proxy.transactions.size, 0);
  passed("blanks, test periods and short contract addresses are refused before anything is sent");
}

async function deploy({ engine, observer, address, settle }: Stage): Promise<void> {
  const isDone = (line: string): boolean => line.includes('"progress":"done"');
  let reported = 0;
  for (const killAfter of ["store", "instantiate", undefined]) {
    const killAt = (line: string): boolean => isDone(line) && line.includes(`"action":"${killAfter}"`);
    const { status, stderr } = await run(MARSD, ["deploy", FILE, "--yes", "--output", "json"], killAt);
    assert.equal(status, killAfter ? null : 0, stderr);
    reported += stderr.split("\n").filter(isDone).length;
  }
  await settle();
  const { steps, left, warnings } = await marsd<Record<string, unknown>>("deploy", FILE, "--yes");
  assert.deepEqual({ steps, left, warnings }, { steps: [], left: [], warnings: [] });
  const checksums = (await observer.client.getCodes()).map(({ checksum }) => checksum);
  assert.deepEqual(checksums, [...new Set(checksums)]);
  assert.equal(await observer.sent(address("deployer")), reported);
  assert.deepEqual(network().mars.coins, { usdm: "uusdm", xms: "uxms" });
  if (engine.validator) {
    const { staked } = await observer.ask<{ staked: string }>("bond", { holdings: {} });
    assert(
      readFileSync(join(home, FILE), "utf8").includes(`amount = "${BigInt(staked) / 1_000_000n}XMS"`),
      staked,
    );
  }
  passed(
    `killed twice, the deployment stored ${checksums.length} codes once each, and took ${reported} transactions`,
  );
}

/** Starts a keeper for each feeder. Returns the prices of the exchanges, which can be changed. */
async function feed({ engine, observer }: Stage): Promise<Record<string, number>> {
  // The pool that guards the price of XMS counts from the age of half an hour.
  await engine.skip(31 * 60);
  await observer.blocks(3);
  const exchanges = await mockExchanges();
  const sources = (table: string, name: string, ...more: string[]): string =>
    `[[${table}]]\nname = "${name}"\nmin_sources = 2\nsources = ${JSON.stringify(["coinbase", "kraken", "bitstamp", ...more])}\n`;
  for (const [index, key] of FEEDERS.entries()) {
    const node = await unreliableNode(engine.rpc, { ...faults, seed: faults.seed + index + 1 });
    const settings = [
      `[chain]\nnodes = ["${node.url}"]\nkey = "${key}"\nmax_gas_price = "0.4uxms"\nmax_daily_spend = "200XMS"\n`,
      `[feed]\nkeys = ["${key}"]\n`,
      sources("asset", "BTC", "okx", "binance", "coingecko"),
      // Its price is fixed, so the feeders skip it until stage 2.
      sources("asset", "USDC"),
      '[[asset]]\nname = "XMS"\nmin_sources = 1\nsources = ["pool"]\n',
      sources("quote", "USDT"),
      exchanges.endpoints,
    ];
    serve(MARSD, "keeper", "run", "feed", "--config", write(`${key}.toml`, settings.join("")));
  }
  // XMS has no price during the second in which the reports begin. Ask about a past block, because the embedded chain
  // answers for the latest one at the time of the next, which may be a second later.
  await until(
    "the first prices",
    async () => !(await observer.prices((await observer.height()) - 1)).some(Number.isNaN),
  );
  passed("five keepers report prices from the exchanges and the pool");
  return exchanges.prices;
}

async function examine({ engine, address, settle }: Stage): Promise<void> {
  // Only a signature shows that the guardian is a working multisig. The short form's single key cannot pass.
  await engine.guard("authz", "grant-pause", address("user"), "--contract", "treasury", "--contract", "swap");
  await settle();
  const { stdout } = await run(MARSD, ["doctor", "--output", "json"]);
  const { checks } = JSON.parse(stdout) as { checks: { check: string; ok: boolean; found: string }[] };
  const guardians = checks.find(({ check }) => check === "guardians");
  assert.match(
    `${guardians?.ok} ${guardians?.found}`,
    form === FORMS.full ? /^true .*, a multisig,/ : /^false .* is a single key/,
  );
  // Its other checks are about the chain, which here has one validator and a clock that is ahead.
  for (const topic of [
    "contract ",
    "checksums",
    "wasm admins",
    "owners",
    "pace",
    "positions",
    "feeders of",
    "price of",
    "pauses",
    "invariants of",
  ]) {
    const found = checks.filter(({ check }) => check.startsWith(topic));
    assert(found.length > 0 && found.every(({ ok }) => ok), `${topic}: ${JSON.stringify(found)}`);
  }
  passed("doctor confirms the hand-over, guardians, pace, feeders, checksums and invariants");
}

async function mintAndExit({ observer, proxy, address, settle }: Stage): Promise<void> {
  const usdc = (): Promise<bigint> => observer.coins(address("user"), USDC);
  // The first call of an epoch closes the last one, and can run out of gas. marsd says so, and sends it with more.
  let outOfGas = 0;
  async function send(...command: string[]): Promise<void> {
    const { status, stderr } = await run(MARSD, [
      "tx",
      "treasury",
      ...command,
      "--from",
      "user",
      "--yes",
      "--output",
      "json",
    ]);
    assert.equal(status, 0, stderr);
    if (stderr.includes('"progress":"out_of_gas"')) outOfGas++;
  }
  const before = await usdc();
  for (let mint = 0; mint < form.mints; mint++) {
    // Whatever the seed, one payment loses its response.
    proxy.faults = mint === 0 ? { ...faults, loseResponse: 1 } : faults;
    await send("mint", "1000USDC");
  }
  const minted = await usdc();
  assert.equal(before - minted, BigInt(form.mints) * 1_000_000_000n);
  await settle();
  await send("exit", "500USDM");
  const paid = (await usdc()) - minted;
  assert.equal(paid, 499_750_000n);
  assert.equal(await observer.sent(address("user")), form.mints + 1 + outOfGas);
  passed(
    `${form.mints} mints and an exit were each paid once, and reported as successes; ${outOfGas} first ran out of gas`,
  );
}

/** Runs the launch's own `peg.toml`, whose key holds 100,000 USDC. */
async function holdPeg({ engine, observer, address, settle }: Stage): Promise<void> {
  const node = await unreliableNode(engine.rpc, { ...faults, seed: faults.seed + FEEDERS.length + 1 });
  const settings = readFileSync(setting("MARS_PEG_FILE"), "utf8")
    .replace("{{max_gas_price}}", "8uxms")
    .replace(/^metrics = .*/m, "");
  const before = await observer.coins(address("peg"), USDC);
  await marsd("tx", "treasury", "mint", `${form.sale}USDC`, "--from", "deployer", "--yes");
  await settle();
  await marsd("tx", "swap", "sell", `${form.sale}USDM`, "USDC", "--from", "deployer", "--yes");
  const [sold, low] = [Date.now(), await observer.poolPrice()];
  assert(low < 0.997, `the sale left the pool at ${low}`);
  serve(MARSD, "keeper", "run", "peg", "--node", node.url, "--config", write("peg.toml", settings));
  await until("the peg", async () => (await observer.poolPrice()) >= 0.998);
  const seconds = Math.round((Date.now() - sold) / 1000);
  assert((await observer.coins(address("peg"), USDC)) > before, "the keeper has gained");
  passed(
    `a sale left the pool at ${low.toFixed(4)}, and the keeper brought it back to 0.998 in ${seconds} s`,
  );
}

async function pause({ engine, observer, settle }: Stage): Promise<void> {
  await engine.guard("pause-all", "--keep-prices");
  await settle();
  const { status, stderr } = await run(MARSD, ["tx", "treasury", "mint", "1USDC", "--from", "user", "--yes"]);
  assert.match(stderr, /paused/);
  assert.equal(status, EXIT.rejected);
  assert.equal(await observer.sent(engine.guardian), 2, "the grant and the pause");
  // A paused pool provides no price, so XMS loses its guarded one.
  assert.deepEqual((await observer.prices()).map(Number.isNaN), [false, false, true]);
  passed("the guardian has paused the protocol with one transaction");
}

async function rehearse(): Promise<void> {
  const stage = await setUp();
  await refuseMistakes(stage);
  await deploy(stage);
  const market = await feed(stage);
  const [stopWatching, end] = [await stage.observer.watchPrices(), Date.now() + form.feedSeconds * 1000];
  market["BTC"] = 60_540;
  await examine(stage);
  await mintAndExit(stage);
  await until(
    "the new price of BTC",
    async () => Date.now() >= end && Math.round((await stage.observer.prices())[0] ?? 0) === market["BTC"],
  );
  const { blocks, gaps } = await stopWatching();
  assert.deepEqual(gaps, [], "blocks without a price");
  passed(`the oracle followed the market, and had all prices in each of ${blocks} blocks`);
  await holdPeg(stage);
  await pause(stage);
  const { requests, throttled, lost, lagged } = stage.proxy.counts;
  assert(throttled > 0 && lost > 0 && lagged > 0);
  passed(
    `of marsd's ${requests} requests, ${throttled} were throttled, ${lagged} met a lagging node, and ${lost} lost their response`,
  );
}

async function fail(error: unknown): Promise<never> {
  console.error(await cleanUp(), error);
  process.exit(1);
}

process.once("unhandledRejection", fail);
await rehearse().catch(fail);
await cleanUp();
// The proxies and the exchanges are still listening.
process.exit(0);
