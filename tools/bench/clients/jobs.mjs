// What scripts/bench client measures.

import { writeFileSync } from "node:fs";
import { setTimeout as sleep } from "node:timers/promises";

import { Mars } from "../../../sdk/dist/index.js";
import { Sender } from "../../../sdk/dist/signing/index.js";
import {
  account,
  direct,
  Failed,
  localFile,
  marsd,
  maturities,
  newAddress,
  scratch,
  shop,
  wasmd,
} from "./stage.mjs";

/**
 * @typedef {() => Promise<unknown>} Run
 * @typedef {() => Promise<Run>} Attempt Prepares a run. Only that run is measured.
 * @typedef {{ name: string, ours: Attempt, wasmd?: Attempt }} Job
 */

/** The exit code of a `doctor` that has run all its checks, and found problems. */
const PROBLEMS = 10;

/** @param {string} node Its address behind the delay. @returns {Promise<Job[]>} */
export async function jobs(node) {
  // On a devnet, clients would also ask for the developer controls.
  /** @type {import("mars-sdk").NetworkFile} */
  const file = {
    ...localFile,
    network_type: "testnet",
    apis: { ...localFile.apis, rpc: [{ address: node }] },
  };
  writeFileSync(scratch("distant.json"), JSON.stringify(file));
  const [minter, trader] = [account("minter"), account("trader")];
  const [maturity] = await maturities();
  const wallet = await minter.wallet();

  /** @param {string} command */
  const ask = (command) => marsd(command, node, scratch("distant.json"));
  /** @param {string} command @returns {Attempt} */
  const ours = (command) => async () => () => ask(command);
  /** @param {string} command @returns {Attempt} */
  const stock = (command) => async () => () => wasmd(`${command} --node ${node}`);
  /** @param {string} name @param {string} command @returns {Job} */
  const query = (name, command) => ({ name, ours: ours(`query ${command}`) });
  /** @param {string} name @param {string} command @returns {Job} */
  const tx = (name, command, from = "minter") => ({ name, ours: ours(`tx ${command} --from ${from} --yes`) });
  /** @param {string} name @param {string} command @returns {Job} */
  const queryOfBoth = (name, command) => ({ ...query(name, command), wasmd: stock(`query ${command}`) });

  /** @type {Attempt} */
  const stockPayment = async () => async () => {
    const fee = "--gas auto --gas-adjustment 1.4 --gas-prices 0.08uxms";
    const key = `--chain-id ${file.chain_id} --keyring-backend test --yes`;
    const { code, raw_log, txhash } = JSON.parse(
      await wasmd(
        `tx bank send minter ${trader.address} 1000000uusdc ${fee} ${key} --node ${node} --output json`,
      ),
    );
    if (code) throw new Error(raw_log);
    // The next run needs the next sequence.
    const isIncluded = async () => "result" in (await (await fetch(`${direct}/tx?hash=0x${txhash}`)).json());
    for (const end = Date.now() + 60_000; !(await isIncluded()); await sleep(100)) {
      if (Date.now() > end) throw new Error("wasmd's payment did not reach a block");
    }
  };

  /** @type {Attempt} */
  async function payroll() {
    const [table, rows] = [scratch("payroll.csv"), Array.from({ length: 200 }, () => `${newAddress()},1.50`)];
    writeFileSync(table, ["Wallet,Salary", ...rows, ""].join("\n"));
    return () => ask(`tx payroll ${table} --total 300USDC --note run-${Date.now()} --from trader --yes`);
  }

  /** @type {Attempt} */
  const doctor = async () => () =>
    ask("doctor").catch((error) => {
      if (!(error instanceof Failed && error.exitCode === PROBLEMS)) throw error;
    });

  /** @typedef {(mars: Mars) => Promise<Parameters<Sender["send"]>[0]>} Quote */
  /** @param {string} name @param {Quote} quote @returns {Job} */
  const sdkQuote = (name, quote) => ({
    name: `\`mars-sdk\`: quote ${name}`,
    ours: async () => () => quote(new Mars(file)),
  });
  /** @param {string} name @param {Quote} quote @returns {Job} */
  const sdkSend = (name, quote) => ({
    name: `\`mars-sdk\`: send ${name}`,
    async ours() {
      const [quoted, sender] = await Promise.all([
        quote(new Mars(localFile)),
        Sender.of(new Mars(file), wallet),
      ]);
      return () => sender.send(quoted);
    },
  });
  /** @type {Quote} */
  const mint = (mars) => mars.mint("100 USDC");
  /** @type {Quote} */
  const trade = (mars) => mars.trade("50 USDM", "XMS");

  const usdm = file.mars?.contracts?.usdm?.address;
  return [
    queryOfBoth("a contract query", `wasm contract-state smart ${usdm} {"token_info":{}}`),
    queryOfBoth("`query txs`, 100 rows", `txs --query message.sender='${trader.address}' --limit 100`),
    { ...tx("a payment", `bank send ${trader.address} 1USDC`), wasmd: stockPayment },
    query("`query treasury solvency`", "treasury solvency"),
    query("`query swap pools`", "swap pools"),
    query("`query notes dates`", "notes dates"),
    query("`query gov proposal`", "gov proposal 1"),
    query("`query account`, with three loans", "account staker"),
    query("a statement of 100 rows", `statement ${shop}`),
    { name: "`doctor`", ours: doctor },
    tx("a mint", "treasury mint 100USDC"),
    tx("an exit", "treasury exit 20USDM"),
    tx("a trade", "trade 50USDM XMS"),
    tx("a loan", `notes borrow ${maturity} 200USDM --collateral 0.05BTC`, "staker"),
    tx("a stake", "staking stake 100XMS"),
    {
      name: "a proposal, with `--dry-run`",
      ours: ours(`tx gov propose ${scratch("proposal.toml")} --from voter --dry-run`),
    },
    { name: "a payroll of 200, after 1,000 transactions", ours: payroll },
    sdkSend("a payment", async (mars) => mars.transfer(trader.address, "1 USDC")),
    sdkQuote("a mint", mint),
    sdkSend("a mint", mint),
    sdkQuote("a trade", trade),
    sdkSend("a trade", trade),
  ];
}
