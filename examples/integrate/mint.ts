import { findEvents, Refused, showAmount } from "mars-sdk";

import { mars, me } from "./connect.js";

const quote = await mars.mint("100 USDC", { maxLoss: 100n });
console.log(`quoted ${quote.gets.map(showAmount)}`);

const { events } = await me.send(quote);
const [minted] = findEvents(events, mars.network.address("treasury"), "mars_mint");
console.log(`minted ${minted?.usdm} uusdm`);

await me.send(await mars.swap("40 USDM", "XMS", { maxLoss: 100n, tolerance: 100n }));
console.log(`left ${showAmount(await mars.balance(me.address, "USDM"))}`);

try {
  await mars.mint("2000000 USDC");
} catch (error) {
  if (!(error instanceof Refused)) throw error;
  console.log(`refused: ${error.refusal.code}`);
}
