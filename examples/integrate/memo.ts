// Prints the order with which 100 USDC from another chain become USDM there, for the address in the argument.

import { gatewayOrder, quoteGateway } from "mars-sdk";

import { mars, me } from "./connect.js";

const [, , home = ""] = process.argv;
const { network } = mars;
const { asset: pay, amount } = network.amount("100 USDC");
const get = network.asset("USDM");
const { best, unavailable } = await quoteGateway(mars, network, { pay, amount, get, maxLoss: 100n });
if (best === undefined) throw new Error(`There is no way to get USDM: ${unavailable[0]?.refusal?.message}`);
for (const warning of best.warnings) console.error(`warning: ${warning}`);
const { receiver, memo } = gatewayOrder(network, {
  action: best.action,
  deadline: (await mars.now()) + 1_800,
  owner: me.address,
  forward: { receiver: home, timeout: 3_600 },
});
console.log(`${receiver}\n${memo}`);
