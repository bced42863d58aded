// Mints in the web app at the address in MARS_APP, which `marsd up` serves already. Run by `tests/release`.

import { expect, test } from "vitest";
import { sees, sign, type } from "./act";
import { Stage } from "./stage";

test("the released app mints", async () => {
  const url = process.env.MARS_APP ?? "";
  const { apis } = await (await fetch(`${url}/network.json`)).json();
  const stage = await Stage.of({ rpc: apis.rpc[0].address, stop: () => Promise.resolve() }, url);
  try {
    const page = await stage.open("/mint", { wallet: { account: "voter" } });
    await type(page, "You pay", "100", "USDC");
    await sign(page, "Mint 100 USDM");
    await sees(page, "You minted 100 USDM for 100 USDC.");
    expect(stage.faults).toEqual([]);
  } finally {
    await stage.end();
  }
});
