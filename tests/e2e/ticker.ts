// Asks the embedded chain for two blocks a second. Starting `marsd dev mine` that often takes a tenth of a core.
//
//   usage: node ticker.js RPC

import { setTimeout as sleep } from "node:timers/promises";

import { Rpc } from "mars-sdk";

import { WAIT_LIMIT } from "./limit.ts";

const rpc = new Rpc(process.argv.slice(2), { timeout: WAIT_LIMIT });
for (; ; await sleep(500)) await rpc.call("dev_mine", { blocks: 1 }).catch(console.error);
