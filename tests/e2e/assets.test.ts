// marsd learns from the chain what its network file does not list.

import assert from "node:assert/strict";
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";

import * as chain from "./chain.ts";
import { home, output } from "./marsd.ts";
import * as protocol from "./protocol.ts";

test("marsd: mints with an asset that only the treasury lists", async () => {
  const file = join(home, "without-usdc.json");
  writeFileSync(
    file,
    JSON.stringify(chain.network, (key, value) =>
      key === "assets" ? value.filter((asset: { base: string }) => asset.base !== "uusdc") : value,
    ),
  );
  for (const amount of ["1.5USDC", "1500000uusdc", "1500000native:uusdc"]) {
    assert.match(
      await output("tx", "treasury", "mint", amount, "--from", "minter", "--network", file),
      /paid +1\.5 USDC/,
    );
  }
});

test("marsd: shows the balance of an LP token that is given by its address", async () => {
  const { lp_token } = await chain.reader.queryContractSmart(protocol.swap, { pool: { pool: 1 } });
  assert.match(await output("query", "token", "balance", "treasury", `cw20:${lp_token}`), /^[\d,.]+ MLP-1$/m);
});
