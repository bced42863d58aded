// All tests of the network. tests/network runs them.

import { after, before } from "node:test";

import { disconnect } from "../chain.ts";
import { output } from "../marsd.ts";
import { client } from "./orbit.ts";

before(() => output("tx", "treasury", "mint", "1000USDC", "--from", "trader"));

await import("./basics.test.ts");
await import("./validators.test.ts");
await import("./transfers.test.ts");
await import("./coins.test.ts");
await import("./disk.test.ts");
await import("./export.test.ts");

after(() => {
  client.disconnect();
  disconnect();
});
