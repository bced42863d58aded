// Adds the accounts of scripts/bench chain to an exported genesis. They share three of a donor's coins and all its tokens,
// so that every supply stays the same.
//
//   usage: populate ACCOUNTS DONOR EXPORT GENESIS

import assert from "node:assert/strict";
import { readFileSync, writeFileSync } from "node:fs";

import { toBase64 } from "@cosmjs/encoding";

import { account, accountNumber } from "./population.ts";

interface Genesis {
  app_state: {
    auth: { accounts: object[] };
    bank: { balances: { address: string; coins: { denom: string; amount: string }[] }[] };
    wasm: { contracts: { contract_state: { key: string; value: string }[] }[] };
  };
}

const [count, donor, input, output] = process.argv.slice(2);
assert.ok(count && donor && input && output, "usage: populate ACCOUNTS DONOR EXPORT GENESIS");
const size = Number(count);
const genesis: Genesis = JSON.parse(readFileSync(input, "utf8"));
const { auth, bank, wasm } = genesis.app_state;

/** Divides an amount among the accounts and the donor. */
function share(amount: string): { each: string; rest: string } {
  const each = BigInt(amount) / BigInt(size + 1);
  return { each: String(each), rest: String(BigInt(amount) - each * BigInt(size)) };
}

const balanceKey = (address: string) =>
  Buffer.from(`\x00\x07balance${address}`).toString("hex").toUpperCase();

const coins = ["uusdc", "uusdm", "uxms"].map((denom) => {
  const held = bank.balances
    .find(({ address }) => address === donor)
    ?.coins.find((coin) => coin.denom === denom);
  assert.ok(held, `the donor has no ${denom}`);
  const { each, rest } = share(held.amount);
  held.amount = rest;
  return { denom, amount: each };
});
const tokens = wasm.contracts.flatMap(({ contract_state: state }) => {
  const held = state.find(({ key }) => key === balanceKey(donor));
  if (!held) return [];
  const { each, rest } = share(JSON.parse(atob(held.value)));
  held.value = btoa(JSON.stringify(rest));
  return { state, value: btoa(JSON.stringify(each)) };
});
assert.equal(tokens.length, 2, "the donor holds USDM and XMS as tokens");

for (let index = 0; index < size; index++) {
  const { address, pubkey } = account(index, size);
  auth.accounts.push({
    "@type": "/cosmos.auth.v1beta1.BaseAccount",
    address,
    account_number: String(accountNumber(index)),
    pub_key: pubkey && { "@type": "/cosmos.crypto.secp256k1.PubKey", key: toBase64(pubkey) },
  });
  bank.balances.push({ address, coins });
  for (const { state, value } of tokens) state.push({ key: balanceKey(address), value });
}
writeFileSync(output, JSON.stringify({ ...genesis, genesis_time: new Date().toISOString() }));
