// All tests of the Mars chain. tests/network --mars-chain runs them.

import { after, before } from "node:test";

import { disconnect } from "../chain.ts";
import { fundAccounts } from "./mars-chain/accounts.ts";

before(fundAccounts);

await import("./mars-chain/upgrade.test.ts");
await import("./mars-chain/fees.test.ts");
await import("./mars-chain/gateway.test.ts");
await import("./mars-chain/channel.test.ts");
await import("./mars-chain/governance.test.ts");
await import("../proposals.test.ts");
await import("./mars-chain/validators.test.ts");
await import("./mars-chain/worst-orders.test.ts");
// Last, so that it accounts for all of the above.
await import("./mars-chain/statement.test.ts");

after(disconnect);
