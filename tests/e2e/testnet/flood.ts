// Exceeds the limits on requests and simulations until it is stopped, and prints the status of each answer.

import { Client, call, SIMULATE } from "./client.ts";

const client = new Client(2);
const calls = [call("status"), call("abci_query", { path: SIMULATE })];

setInterval(async () => {
  const answers = await Promise.all(calls.map((body) => client.send("POST", "/", body)));
  console.log(...answers.map(({ status }) => status));
}, 20);
