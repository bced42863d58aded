// An exchange's wallet on the command line.

import { existsSync, mkdirSync } from "node:fs";
import { join } from "node:path";
import { fileURLToPath } from "node:url";

import { balance, formatUnits, runQuery } from "mars-sdk";
import { Payouts, Scanner } from "mars-sdk/exchange";

import { mars, me } from "./connect.js";
import { folderStore } from "./store.js";

const show = (amount: bigint): string => `${formatUnits(amount, 6)} USDM`;

/** Lists the changes after a block, and checks them against the balance. */
async function scan(after: number): Promise<void> {
  const held = balance(me.address, mars.network.asset("USDM"));
  const latest = await runQuery(mars.rpc, held);
  let books = (await runQuery(mars.rpc, held, after)).value;
  for await (const { changes } of new Scanner(mars, [me.address]).blocks({ after, until: latest.height })) {
    for (const { amount, memo } of changes) {
      const change = amount > 0n ? `received ${show(amount)}` : `spent ${show(-amount)}`;
      console.log(`${change} with the memo ${JSON.stringify(memo)}`);
      books += amount;
    }
  }
  if (books !== latest.value) throw new Error(`The books have ${books} uusdm, the chain ${latest.value}.`);
  console.log(`the books match the balance of ${show(books)}`);
}

async function withdraw([id = "", to = "", usdm = "", memo = ""]: string[]): Promise<void> {
  const here = fileURLToPath(new URL(".", import.meta.url));
  // Up to 0.23.0 this example kept its records there, and `Payouts` does not read them.
  const old = join(here, "signed", `${encodeURIComponent(id)}.json`);
  if (existsSync(old)) {
    throw new Error(
      `An earlier version signed withdrawal ${id}, so it may be paid. Pass "pending" from ${old} to follow() ` +
        "of mars-sdk/signing. Only if that throws NotSent or TransactionFailed, withdraw under a new ID.",
    );
  }
  const folder = join(here, "payouts");
  mkdirSync(folder, { recursive: true });
  await new Payouts(mars, me, folderStore(folder)).pay(id, { to, amount: `${usdm} USDM`, memo });
  console.log(`withdrawal ${id} is paid`);
}

const [, , command, ...values] = process.argv;
if (command === "scan" && /^[1-9]\d*$/.test(values.join(" "))) {
  await scan(Number(values[0]));
} else if (command === "withdraw" && [3, 4].includes(values.length)) {
  await withdraw(values);
} else {
  console.error("usage: exchange.js scan AFTER_BLOCK | withdraw ID ADDRESS USDM [MEMO]");
  process.exitCode = 2;
}
