// USDM as a coin: one balance, which also pays the fees.

import { Mars } from "mars-sdk";
import { expect, test } from "vitest";
import { press, sees, sign, type } from "./act";
import { scan } from "./camera";
import { staged } from "./stage";

const stage = staged();

test("a phone with only USDM pays a shop from its QR code, swaps, and sends the rest", async () => {
  const { chain } = stage();
  const file = await chain.network();
  await chain.writeNetwork({ ...file, mars: { ...file.mars, convert: true } });
  const mars = new Mars(await chain.network());
  const usdm = async (address: string) => (await mars.balance(address, "USDM")).amount;
  const visitor = { wallet: { account: "newcomer" }, width: 360 };

  const phone = await stage().open("/send", visitor);
  await sees(phone, "You need a coin for network fees.");
  await press(phone, "Add funds");
  const newcomer = await phone.locator("main .note .address").innerText();
  const shop = await stage().open("/mint?pay=100USDC");
  await sign(shop, "Mint 100 USDM");
  await sees(shop, "You minted 100 USDM");
  await shop.goto(`${stage().url}/send?pay=50USDM`);
  await shop.getByLabel(/^To\b/).fill(newcomer);
  await sign(shop, "Send 50 USDM");
  await sees(shop, "You sent 50 USDM");

  await shop.goto(`${stage().url}/till`);
  await type(shop, "Name of a new shop", "Bakery");
  await press(shop, "Open the shop");
  await type(shop, "Amount in USDM", "4.50");
  await press(shop, "Charge");
  await phone.goto(await scan(shop.locator("svg.qr")));
  await sees(phone, /^Network fee0\.0\d+ USDM$/);
  await sees(phone, /Balance 50 → 45\.4\d/);
  await press(phone, "Pay 4.50 USDM");
  await phone.getByRole("dialog").getByText("Bakery").waitFor();
  await press(phone, "Confirm");
  await sees(shop, "Paid 4.50 USDM");

  await phone.goto(`${stage().url}/swap?pay=10USDM&get=XMS&way=swap`);
  await sign(phone, "Swap 10 USDM");
  await sees(phone, "You swapped 10 USDM");

  const friend = await chain.addressOf("guardian");
  await phone.goto(`${stage().url}/send`);
  await phone.getByLabel(/^To\b/).fill(friend);
  await press(phone, "Max");
  await press(phone, /^Send 35\.[23]\d* USDM$/);
  const reviewed = await phone
    .getByRole("dialog")
    .getByText(/^Network fee0\.0\d+ USDM$/)
    .textContent();
  await press(phone, "Confirm");
  await phone.locator(".note.good").waitFor();
  expect(await usdm(friend)).toBeGreaterThan(35_200_000n);
  expect(await usdm(newcomer)).toBeGreaterThan(120_000n);
  expect(await usdm(newcomer)).toBeLessThan(160_000n);
  await phone.getByRole("link", { name: /^Block/ }).click();
  await sees(phone, `Sender${newcomer}`);
  const receipt = await phone.locator(".receipt").textContent();
  expect(receipt).toContain(`Sender${newcomer}Recipient${friend}Amount received35.`);
  expect(receipt).toContain("USDMBalance change−35.");
  expect(receipt).toContain(reviewed?.replace("Network fee", "Fee paid"));
});
