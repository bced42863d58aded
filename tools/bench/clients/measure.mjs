// Runs each job through the proxy, and prints a table.
//
//   usage: measure.mjs NODE_URL ROUNDS ONLY TRACE

import { setTimeout as sleep } from "node:timers/promises";

import { count, isBroadcast, startProxy } from "../proxy.mjs";
import { jobs } from "./jobs.mjs";
import { direct } from "./stage.mjs";

/** @typedef {import("../proxy.mjs").Counts & { seconds: number }} Sample */

const DELAY = 150;
/** What the launch's nginx allows a client in a second. */
const RATE = { requests: 20, simulations: 2 };

const [node = "", rounds = "", only = "", trace = ""] = process.argv.slice(2);
const isLimited = node !== direct;
const proxy = await startProxy(node, DELAY);

/** @param {import("../proxy.mjs").Exchange} exchange */
function printCalls({ roundTrip, status, calls }) {
  const names = calls.map((call) => call.replace(/.*\//, ""));
  const tally = [...new Set(names)].map((name) => `${names.filter((each) => each === name).length} ${name}`);
  console.error(`round trip ${roundTrip}, status ${status}: ${tally.join(", ")}`);
}

/**
 * Measures a run up to its broadcast, or else to its end. Only `refused` counts what follows.
 * @param {import("./jobs.mjs").Attempt} attempt @returns {Promise<Sample>}
 */
async function sample(attempt) {
  const run = await attempt();
  proxy.take();
  const start = performance.now();
  await run();
  const end = performance.now();
  const exchanges = proxy.take();
  const all = count(exchanges);
  // Each run begins with nginx's whole allowance.
  if (isLimited)
    await sleep(Math.min(3, all.requests / RATE.requests + all.simulations / RATE.simulations) * 1000);

  const { at = end } = exchanges.find(({ calls }) => calls.some(isBroadcast)) ?? {};
  const before = exchanges.filter((exchange) => exchange.at < at);
  if (trace === "true") before.forEach(printCalls);
  return { ...count(before), refused: all.refused, seconds: (at - start) / 1000 };
}

/** @param {Sample[]} samples @param {keyof Sample} key */
const median = (samples, key) =>
  samples.map((each) => each[key]).sort((one, other) => one - other)[samples.length >> 1] ?? Number.NaN;

/** @param {(string | number)[]} cells @param {string | number} refused */
const printRow = (cells, refused) =>
  console.log(`| ${[...cells, ...(isLimited ? [refused] : [])].join(" | ")} |`);

/** @param {string} name @param {Sample[]} samples @param {Sample[]} stock */
function printSamples(name, samples, stock = []) {
  const seconds = median(samples, "seconds");
  const counts = /** @type {const} */ (["roundTrips", "requests", "simulations"]).map((key) =>
    median(samples, key),
  );
  const ratio = stock.length > 0 ? (seconds / median(stock, "seconds")).toFixed(2) : "";
  const refused = samples.reduce((sum, each) => sum + each.refused, 0);
  printRow([name, seconds.toFixed(2), ...counts, ratio], refused);
}

/** @param {import("./jobs.mjs").Job} job */
async function measure(job) {
  const [ours, stock] = /** @type {[Sample[], Sample[]]} */ ([[], []]);
  for (let round = 0; round < Number(rounds); round++) {
    ours.push(await sample(job.ours));
    if (job.wasmd) stock.push(await sample(job.wasmd));
  }
  printSamples(job.name, ours, stock);
  if (job.wasmd) printSamples("the same with wasmd", stock);
}

const chosen = (await jobs(proxy.url)).filter(({ name }) => name.includes(only));
if (chosen.length === 0) {
  console.error(`bench: no row has "${only}" in its name`);
  process.exit(2);
}
printRow(
  ["command", "time, s", "round trips", "requests", "simulations", "of wasmd's time"],
  "refused in all runs",
);
printRow(["---", "--:", "--:", "--:", "--:", "--:"], "--:");
for (const job of chosen) {
  await measure(job).catch((error) => {
    console.error(`bench: ${job.name} failed: ${error.message}`);
    process.exitCode = 1;
  });
}
proxy.close();
