import { expect, test } from "vitest";

import { newShop, runningShop } from "./server.js";
import { listen } from "./surroundings.js";

test.each([
  ["--webhook localhost:3000", "--webhook is not a valid URL"],
  ["--webhook http://me:secret@127.0.0.1/", "--webhook cannot have a user name"],
  ["--webhook= --notify-expired", "--notify-expired needs --webhook"],
  ["--rate-source rates.json", "--rate-source is not a valid URL"],
  ["--merchant Cafe", '--merchant is a whole number from 1 to 999999999, not "Cafe"'],
  ["--port 83000", "--port is a whole number from 0 to 65535"],
  ["--page pay.example", "--page is a URL like"],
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
