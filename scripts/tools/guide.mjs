#!/usr/bin/env node
// Guides the user through the launch: shows a command as soon as it can succeed, and the next one when it has.
// `scripts/start --before-launch` runs it with the ready file of `marsd up`.
// MARS_CLOCK is the file that moves the time of a wasmd chain.

import { spawnSync } from "node:child_process";
import { existsSync } from "node:fs";

/** @param {string[]} args */
const marsd = (...args) => {
  const { status, stdout } = spawnSync("marsd", [...args, "--output", "json"], { encoding: "utf8" });
  return status === 0 ? JSON.parse(stdout) : undefined;
};

/**
 * A text, and then either a transaction and its sender, or the seconds to skip.
 * @typedef {[string, string, string] | [string, number]} Step
 */

const [minute, day] = [60, 86_400];
/** @type {Step[]} */
const before = [
  ["USDC can be deposited for three days. Deposit some:", "genesis deposit 4000000USDC", "minter"],
  ["Another deposit oversubscribes the event:", "genesis deposit 2500000USDC", "trader"],
  ["And one more:", "genesis deposit 1500000USDC", "staker"],
  [
    "The launch opens the XMS pool with surplus, never with deposits. Add to it:",
    "treasury fund-surplus 100000USDC",
    "deployer",
  ],
  ["Skip the three days:", 3 * day],
  ["Now anyone can launch:", "genesis launch", "keeper"],
];
/** @type {Step[]} */
const after = [
  [
    "Claim the USDM, the bonus, and the part of the deposit that was not accepted:",
    "genesis claim",
    "minter",
  ],
  ["Half an hour after the launch, the new pools provide prices:", 31 * minute],
  ["Now you can mint more USDM:", "treasury mint 10000USDC", "trader"],
  ["Provide liquidity:", "swap provide 2 5000USDM,5000USDC", "minter"],
  ["Stake it to earn XMS:", "incentives deposit 2", "minter"],
  ["Trades earn XMS as well:", "swap sell 10000USDC USDM --miner trader", "trader"],
  ["Trading rewards are settled at the end of the day:", day],
  ["Claim them:", "incentives claim-trades", "trader"],
  ["Harvest the liquidity rewards:", "incentives harvest", "minter"],
  ["The rewards and the bonus vest over time. Claim the vested amount:", "vesting claim", "minter"],
];

const sleep = () => new Promise((resolve) => setTimeout(resolve, 500));
const now = () => marsd("status")?.block_time;

/** @param {() => unknown} condition */
async function until(condition) {
  while (!condition()) await sleep();
}

/** @type {(text: string, command: string) => void} */
const show = (text, command) => console.log(`\n${text}\n  ${command}`);

/** @type {(text: string, seconds: number) => Promise<void>} */
async function pass(text, seconds) {
  await until(now);
  const target = now() + seconds;
  const clock = process.env.MARS_CLOCK;
  const ahead = target - Math.floor(Date.now() / 1000);
  show(
    text,
    clock === undefined ? `marsd dev time increase ${seconds / minute}m` : `echo ${ahead} >${clock}`,
  );
  await until(() => now() >= target);
}

/** @type {(text: string, message: string, from: string) => Promise<void>} */
async function send(text, message, from) {
  const command = ["tx", ...message.split(" "), "--from", from];
  await until(() => marsd(...command, "--dry-run") !== undefined);
  const sequence = () => marsd("query", "auth", "account", from)?.account.sequence;
  const first = sequence();
  show(text, `marsd ${command.join(" ")}`);
  await until(() => (sequence() ?? first) !== first);
}

async function main() {
  const [ready] = process.argv.slice(2);
  await until(() => ready === undefined || existsSync(ready));
  await until(() => marsd("query", "genesis", "event"));
  const { launched } = marsd("query", "genesis", "event");
  for (const step of launched ? after : [...before, ...after]) {
    await (step.length === 2 ? pass(...step) : send(...step));
  }
  console.log("\nThis was the launch. The guides in docs/guides/ cover the rest of the protocol.");
}

main();
