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

test("a link can be relative", async () => {
  const shop = await runningShop("--page", "pay.html");
  expect((await shop.order()).link).toMatch(/^pay\.html#pay=1&/);
});

test("the example runs with only the files of the release archive", async () => {
  const shop = await newShop();
  for (const path of ["examples/shop", "sdk/dist", "sdk/shop", "sdk/package.json"])
    cpSync(pathOf(`../../../${path}`), join(shop.home, path), { recursive: true });
  shop.script = "examples/shop/server.mjs";
  await shop.start();
  shop.pay(await shop.order("id=7&usdm=1&description=Tea"));
  await shop.hears("7._d", "order.paid");
});
