// Membership, with drops as the MarsDAO creates them.

import { readFile, writeFile } from "node:fs/promises";
import { join } from "node:path";

import type { Page } from "playwright-core";
import { expect, test } from "vitest";
import { press, sees, sign, type } from "./act";
import { createDrop } from "./drop";
import { staged } from "./stage";

const stage = staged();

const card = (page: Page, text: string | RegExp) => page.getByRole("listitem").filter({ hasText: text });

test("a pass is bought and worn, raises what the stake earns, and is given away", async () => {
  const { chain } = stage();
  await createDrop(chain, { name: "Boarding Pass", class: "boarding_pass", price: { xms: "5000000" } });
  await chain.marsd("tx", "staking", "stake", "1000XMS", "--from", "minter", "--yes");
  const page = await stage().open("/membership");
  await sees(page, "5 XMS · 100 left until");
  await sees(page, /Wear it to earn 3\s% more/);
  await sign(page, "Buy");
  await sees(page, /You bought .Boarding Pass #1. for 5 XMS/);
  await press(page, "Wear");
  await sees(page, /Your membership boost is 3\s%/);
  await page.getByRole("link", { name: "Stake", exact: true }).click();
  await sees(page, /3\s% from your membership/);

  await page.goBack();
  await press(page, "Take off");
  await press(page, "Give away");
  await type(page, "Address of the new owner", await chain.addressOf("trader"));
  await sign(page, "Send");
  await sees(page, "You have none yet.");
  const other = await stage().open("/membership", { wallet: { account: "trader" } });
  await card(other, "Boarding Pass #1").getByRole("button", { name: "Wear" }).waitFor();
});

test("accounts on the list mint before others, and two items become one of a higher level", async () => {
  const { chain } = stage();
  const table = join(chain.home, "list.csv");
  const file = join(chain.home, "drop-1.json");
  await writeFile(table, `${await chain.addressOf("minter")},2\n`);
  await chain.marsd("drop", "build", table, "--drop", "1", "--file", file);
  const { root } = JSON.parse(await readFile(file, "utf8")) as { root: string };
  await createDrop(chain, { name: "Helmet", list: { root, start: 0 }, open: null });

  const page = await stage().open("/membership");
  await page.getByText("I am on the allowlist").click();
  await page.getByLabel("The published list").setInputFiles(file);
  for (const number of [1, 2]) {
    await press(page, "Claim");
    await card(page, `Helmet #${number}`).first().waitFor();
  }
  await sees(page, "You have reached the limit per account.");
  for (const name of ["Helmet #1", "Helmet #2"]) {
    await card(page, name).getByRole("button", { name: "Wear" }).click();
    await card(page, name).getByRole("button", { name: "Take off" }).waitFor();
  }
  await press(page, "Take off");
  await card(page, "Helmet #1").getByRole("button", { name: "Forge" }).click();
  await press(page, "Burn Helmet #2");
  await sees(page, /You forged .* to level 2/);
  await sees(page, "Item, level 2");
  expect(await card(page, "Helmet #2").count()).toBe(0);

  const stranger = await stage().open("/membership", { wallet: { account: "trader" } });
  await stranger.getByText("I am on the allowlist").click();
  await stranger.getByLabel("The published list").setInputFiles(file);
  await sees(stranger, "You are not on this list.");
});
