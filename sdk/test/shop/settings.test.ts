import { cpSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";

import { newShop, pathOf, runningShop } from "./server.js";
import { listen } from "./surroundings.js";

test.each([
  ["--webhook localhost:3000", "--webhook is not a valid URL"],
  ["--webhook http://me:secret@127.0.0.1/", "--webhook cannot have a user name"],
  ["--webhook= --notify-expired", "--notify-expired needs --webhook"],
  ["--rate-source rates.json", "--rate-source is not a valid URL"],
  ["--merchant Cafe", '--merchant is a whole number from 1 to 999999999, not "Cafe"'],
  ["--port 83000", "--port is a whole number from 0 to 65535"],
  ["--page /#/pay", '--page "/#/pay" has a #'],
  ["--payout minter", '--payout "minter" is not an address'],
  ["--web-hook", "the command line cannot be used: Unknown option '--web-hook'"],
  ["--folder new", "--merchant 1 cannot take orders: merchant 1 does not list the key"],
])("the server does not start with %s", async (flags, cause) => {
  await expect(runningShop(...flags.split(" "))).rejects.toThrow(`exit 3: ${cause}`);
});

test("the server starts while its node is down", async () => {
  const shop = await newShop();
  shop.listNodes(await listen(() => new Response(null, { status: 503 })));
  await shop.start();
  await shop.logs("The node cannot be reached");
});

test("a shop does not start while one contract is older, even if it has sold before", async () => {
  const shop = await runningShop();
  await shop.order();
  shop.merchant.versions = { mars1oracle: "0.22.0" };
  await expect(shop.start()).rejects.toThrow(
    /^exit 3: .* 0\.23\.0 or later, but the network has oracle 0\.22\.0; .*upgrade\.md#upgrade-the-contracts/,
  );
});

test("a shop sells while its node withholds the versions, and stops once they turn out older", async () => {
  const shop = await newShop();
  shop.merchant.versions = { mars1payments: new Error("try later") };
  await shop.start();
  await shop.logs("the versions of the contracts are unknown: try later");
  const order = await shop.order();
  shop.pay(order);
  await shop.hears(order.id, "order.paid");
  shop.merchant.versions = { mars1payments: "0.19.0" };
  await shop.exits(3);
  await shop.logs("the network has payments 0.19.0");
});

test("a link can be relative", async () => {
  const shop = await runningShop("--page", "pay.html");
  expect((await shop.order()).link).toMatch(/^pay\.html#pay=1&/);
});

// The manual of 0.23.0 shows the second path.
test.each(["sdk/shop/server.mjs", "examples/shop/server.mjs"])(
  "%s runs with only the files of the release archive",
  async (script) => {
    const shop = await newShop();
    for (const path of ["examples/shop", "sdk/dist", "sdk/shop", "sdk/package.json"])
      cpSync(pathOf(`../../../${path}`), join(shop.home, path), { recursive: true });
    shop.script = script;
    await shop.start();
    shop.pay(await shop.order("id=7&usdm=1&description=Tea"));
    await shop.hears("7._d", "order.paid");
  },
);
