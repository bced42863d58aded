// Tips the jar whose address is the argument in all three ways, and tries to cheat it.

import { contractQuery, pay } from "mars-sdk";

import { mars, me } from "./connect.js";

const [, , jar = ""] = process.argv;
const { network } = mars;

console.log(`BTC is worth $${await mars.query(contractQuery(jar, { price: { denom: "sats" } }))}`);
await me.send((deadline) => [
  pay(jar, network.amount("1 USDM"), {}),
  { contract: jar, msg: { tip: {} }, funds: [{ denom: "uusdm", amount: "2000000" }] },
  pay(jar, network.amount("4 USDC"), { mint_and_tip: { min_out: "3990000", deadline } }),
]);
await me.send([pay(jar, network.amount("1 XMS"), {})]).catch((error: Error) => {
  console.log(/only USDM is accepted/.exec(error.message)?.[0] ?? error);
});
