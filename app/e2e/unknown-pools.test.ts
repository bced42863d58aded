import { expect, test } from "vitest";
import { press, sees, type } from "./act";
import { staged } from "./stage";

const stage = staged();
const marsd = async (line: string) =>
  JSON.parse(await stage().chain.marsd(...line.split(" "), "--output", "json"));

test("a pool of an unknown token is in its provider's portfolio, is listed on request, and trades", async () => {
  const send = (line: string) => marsd(`tx ${line} --from trader --yes`);
  const [{ address }, { lp_code_id }] = [await marsd("keys show trader"), await marsd("query swap config")];
  const details = JSON.stringify({ name: "Mine", symbol: "MINE", minter: address });
  await send(`wasm instantiate ${lp_code_id} ${details} --label mine --no-admin`);
  const token = (await marsd(`query wasm list-contract-by-code ${lp_code_id}`)).contracts.at(-1);
  await send(`wasm execute ${token} ${JSON.stringify({ mint: { recipient: address, amount: "5000000" } })}`);
  // Pools 5 to 12, so that the last ones are found only in the contract's index.
  for (const symbol of ["XMS", "USDM", "BTC", "USDC"]) {
    await send(`swap create-pool cw20:${token} ${symbol}`);
    await send(`swap create-pool ${symbol} cw20:${token}`);
  }
  await send(`swap provide 12 1000USDC,5000000cw20:${token}`);
  await marsd("tx swap pause swap:11 --from guardian --yes");

  await sees(await stage().open("/portfolio", { wallet: { account: "trader" } }), "Pool 12");
  const page = await stage().open("/pools");
  await sees(page, "Pools of unknown tokens: 8");
  await sees(page, "swaps and deposits in pool 11");
  const link = page.locator('a[href="/pools/12"]');
  expect(await link.count()).toBe(0);
  await press(page, "Show more pools");
  await link.click();
  await page.getByRole("main").getByRole("link", { name: "Swap", exact: true }).click();
  await type(page, "You pay", "1");
  await expect.poll(() => page.getByLabel("You get", { exact: true }).inputValue()).toMatch(/^4,?9\d\d$/);
});
