// The main flows with Keplr's code, on an embedded chain whose network file says what the Mars chain's does: people
// keep coins, and pay fees in USDM.

import { Mars } from "mars-sdk";
import { beforeAll, beforeEach, expect, test } from "vitest";
import published from "../../../packages/marsd/assets/accounts?raw";
import { pick, press, sees, sign, type } from "../act";
import { staged } from "../stage";
import { openKeplr } from "./extension";

const stage = staged();
const mnemonic = /^mnemonic (.+)/m.exec(published)?.[1] ?? "";
const index = Number(/^(\d+)\s+staker/m.exec(published)?.[1]);
const marsd = async (line: string) => (await stage().chain.marsd(...line.split(" "))).trim();
const invoice = (amount: string, id: string) =>
  marsd(`invoice ${amount} --merchant 1 --id ${id} --till till --quiet`);

beforeAll(async () => {
  const file = await stage().chain.network();
  await stage().chain.writeNetwork({ ...file, mars: { ...file.mars, convert: true } });
  await marsd("keys add till");
});

// The staker has a shop, which is paid 500 USDM in tokens.
beforeEach(async () => {
  await marsd("tx treasury mint 1000USDC --from minter --yes");
  await marsd("tx payments open Cafe --till till --from staker --yes");
  await marsd(`tx payments pay ${await invoice("500USDM", "revenue")} --from minter --yes`);
});

test.each(["direct", "amino"])(
  "a shop sends its revenue, mints, swaps, exits, stakes and pays: %s",
  async (mode) => {
    const { chain, url } = stage();
    const keplr = await openKeplr(mnemonic, { index, ledger: mode === "amino" });
    const page = await stage().open("/send?pay=100USDM", { wallet: keplr.install });
    await page.getByLabel(/^To\b/).fill(await chain.addressOf("guardian"));
    await sign(page, "Send 100 USDM");
    await sees(page, "You sent 100 USDM");
    await sees(page, /^Fee paid0\.\d+ USDM$/);

    await page.goto(`${url}/mint?pay=50USDC`);
    await sign(page, "Mint 50 USDM");
    await sees(page, "You minted 50 USDM");
    await press(page, "Sell USDM");
    await type(page, "You pay", "20");
    await press(page, /^Cash out at the treasury/);
    await sign(page, "Cash out 20 USDM");
    await page.locator(".note.good").getByText("20 USDM").waitFor();
    await type(page, "You pay", "10");
    await pick(page, "You get", "XMS");
    await press(page, /^Swap in the pools/);
    await sign(page, "Swap 10 USDM");
    await sees(page, "You swapped 10 USDM");

    await page.getByRole("link", { name: "Stake", exact: true }).click();
    await type(page, "You stake", "5");
    await sign(page, "Stake 5 XMS");
    await sees(page, "You staked 5 XMS");

    const link = await invoice("4.5USDM", "coffee");
    await page.goto(`${url}/pay${link.slice(link.indexOf("#"))}`);
    await sign(page, "Pay 4.50 USDM");
    await sees(page, "Paid 4.50 USDM");
    await sees(page, "by you.");
    expect(keplr.signatures).toEqual(Array(6).fill(`mars-local-1 ${mode}`));
  },
);

test("one button makes Keplr show the balance that the app shows", async () => {
  const { chain } = stage();
  const [mars, shop] = [new Mars(await chain.network()), await chain.addressOf("staker")];
  const keplr = await openKeplr(mnemonic, { index });
  const unseen = async (symbol: string, denom: string) =>
    (await mars.balance(shop, symbol)).amount - (await keplr.shows("mars-local-1", denom));
  const page = await stage().open("/portfolio", { wallet: keplr.install });
  await sees(page, /Keplr does not show .*USDM/);
  expect(await unseen("USDM", "uusdm")).toBeGreaterThan(490_000_000n);
  await press(page, "Show in Keplr");
  await page.getByText("Keplr does not show").waitFor({ state: "detached" });
  expect([await unseen("USDM", "uusdm"), await unseen("XMS", "uxms")]).toEqual([0n, 0n]);
});
