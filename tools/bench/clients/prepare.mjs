// Gives a new network what the commands need: loans, a proposal, and an account with a long history.

import { writeFileSync } from "node:fs";
import { setTimeout as sleep } from "node:timers/promises";

import {
  account,
  direct,
  localFile,
  marsd,
  maturities,
  mnemonic,
  scratch,
  shop,
  stargate,
  TxRaw,
  wasmd,
} from "./stage.mjs";

/** @param {string} from @param {string} command */
const send = (from, command) => marsd(`tx ${command} --from ${from} --yes`);

async function openLoans() {
  await send("minter", "treasury mint 40000USDC");
  for (const date of await maturities()) {
    await send("minter", `notes provide ${date} 10000USDM`);
    await send("staker", `notes borrow ${date} 200USDM --collateral 0.05BTC`);
  }
}

async function propose() {
  await send("voter", "staking stake 100000000XMS");
  writeFileSync(scratch("proposal.toml"), await marsd("tx gov template params"));
  await send("voter", `gov propose ${scratch("proposal.toml")}`);
}

/** The trader pays the shop 100 times, four to a block. It then fills its history up to 990, which leaves room for the runs. */
async function makeHistory() {
  const { address, wallet } = account("trader");
  const client = await stargate.SigningStargateClient.connectWithSigner(direct, await wallet());
  const signer = { ...(await client.getSequence(address)), chainId: localFile.chain_id };
  const fee = { gas: "150000", amount: stargate.coins(15_000, "uxms") };

  /** @param {string} toAddress @param {number} count */
  async function pay(toAddress, count) {
    const value = { fromAddress: address, toAddress, amount: stargate.coins(1_000_000, "uusdc") };
    const signed = [];
    for (; signed.length < count; signer.sequence++) {
      const tx = await client.sign(
        address,
        [{ typeUrl: "/cosmos.bank.v1beta1.MsgSend", value }],
        fee,
        "",
        signer,
      );
      signed.push(TxRaw.encode(tx).finish());
    }
    for (const tx of signed) await client.broadcastTxSync(tx);
    const end = Date.now() + 60_000;
    while ((await client.getSequence(address)).sequence < signer.sequence) {
      if (Date.now() > end) throw new Error("the trader's payments did not reach a block");
      await sleep(20);
    }
  }

  for (let block = 0; block < 25; block++) await pay(shop, 4);
  for (let block = 0; block < 10; block++) await pay(account("keeper").address, 89);
}

await Promise.all([
  openLoans(),
  propose(),
  makeHistory(),
  wasmd("keys add minter --recover --keyring-backend test", `${mnemonic}\n`),
]);
