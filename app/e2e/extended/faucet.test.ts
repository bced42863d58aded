import { expect, test } from "vitest";
import { press, sees } from "../act";
import { staged } from "../stage";

const stage = staged();

test("on a testnet, the app asks the faucet for a fee coin, and says why none came", async () => {
  const file = await stage().chain.network();
  // As `marsd chain collect` writes them for a chain with a faucet.
  const fee_tokens = ["uusdm", "uxms", "uusdc"].map((denom) => ({ denom, average_gas_price: 0.02 }));
  const replies = [{ status: 429 }, { body: "<html>" }, { body: "ok" }];
  const asked: unknown[] = [];
  const page = await stage().open("/transfer", {
    async prepare(page) {
      const json = { ...file, network_type: "testnet", fees: { fee_tokens } };
      await page.route("**/network.json", (route) => route.fulfill({ json }));
      await page.route(new URL("/credit", stage().chain.rpc).href, (route) => {
        asked.push(route.request().postDataJSON());
        return route.fulfill(replies.shift());
      });
    },
  });
  for (const result of [
    "Try again in a minute.",
    "The faucet sent no coins",
    "The test coins have arrived.",
  ]) {
    await press(page, "Get test coins");
    await sees(page, result);
  }
  expect(asked[0]).toEqual({ address: await page.locator(".funding .address").innerText(), denom: "uusdc" });
  expect(stage().faults.splice(0)).toEqual([expect.stringContaining("429")]);
});
