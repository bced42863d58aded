// Prints the order with which 100 USDC from another chain become USDM there, for the address in the argument.

import { gatewayOrder, minOut } from "mars-sdk";

import { mars, me } from "./connect.js";

const [, , home = ""] = process.argv;
const [usdm] = (await mars.mint("100 USDC")).gets;
const { receiver, memo } = gatewayOrder(mars.network, {
  minOut: minOut(usdm.amount, 50n),
  deadline: (await mars.now()) + 1_800,
  owner: me.address,
  forward: { receiver: home, timeout: 3_600 },
});
console.log(`${receiver}\n${memo}`);
