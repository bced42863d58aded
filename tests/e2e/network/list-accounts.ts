// Prints the accounts of scripts/bench chain for engine/populate, each as a line of JSON.
//
//   usage: list-accounts COUNT

import { toBase64 } from "@cosmjs/encoding";

import { account, accountNumber } from "./population.ts";

const size = Number(process.argv[2]);
for (let index = 0; index < size; index++) {
  const { address, pubkey } = account(index, size);
  console.log(JSON.stringify({ address, number: accountNumber(index), pubkey: pubkey && toBase64(pubkey) }));
}
