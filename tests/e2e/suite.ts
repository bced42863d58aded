// All tests, in an order that minimizes waiting: USDM is issued first, so that the epoch that sets the
// redemption budget ends, and prices expire, while the other tests run.

import { after } from "node:test";

import { disconnect } from "./chain.ts";
import { restoreSettings } from "./stage.ts";

import "./deploy.test.ts";
import "./refusals.test.ts";
import "./mint.test.ts";
import "./cosmjs.test.ts";
import "./extensions.test.ts";
import "./cli.test.ts";
import "./swap.test.ts";
import "./gov.test.ts";
import "./income.test.ts";
import "./redeem.test.ts";
import "./exits.test.ts";
import "./stale.test.ts";
// These move the time of the chain.
import "./launch.test.ts";
import "./keeper.test.ts";
import "./peg.test.ts";

// wasmd has no faucet. tests/e2e/run sets this for the embedded chain.
if (process.env["MARS_FAUCET"] !== undefined) await import("./faucet.test.ts");

after(async () => {
  await restoreSettings();
  disconnect();
});
