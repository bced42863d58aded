// An owner and the phones of the staff.

import { Mars } from "mars-sdk";
import { expect, test } from "vitest";
import { violations } from "./accessibility";
import { press, sees, sign, type, wakeNextDay } from "./act";
import { film, scan } from "./camera";
import { holdCalls } from "./hold";
import { staged } from "./stage";

const stage = staged();
const payments = (line: string) => stage().chain.marsd("tx", "payments", ...line.split(" "), "--yes");
const keyOf = (digit: number) => `02${String(digit).repeat(64)}`;
const tills = (...digits: number[]) => digits.map((digit) => `--till ${keyOf(digit)}`).join(" ");

async function keys(): Promise<string[]> {
  const mars = new Mars(await stage().chain.network());
  return (await mars.query(mars.network.query("payments", { merchant: { merchant: 1 } }))).details.keys;
}

test("an owner scans a staff phone, and removes it when it is lost", async () => {
  await payments(`open Cafe ${tills(1)} --from minter`);
  const staff = await stage().open("/till", { wallet: null, width: 360 });
  await staff.getByText("Join a shop as staff").click();
  await film(staff.locator(".qr"), stage().camera);
  const [tag] = /\w{4}-\w{4}/.exec(await staff.getByText("This is till").innerText()) ?? [];

  const owner = await stage().open("/till", { width: 360 });
  await owner.getByText("Add a staff phone").click();
  await press(owner, "Scan a code");
  await type(owner, "Whose phone is it? (optional)", "Night shift");
  expect(await violations(owner)).toEqual([]);
  await sign(owner, `Add till ${tag}`);
  await sees(owner, "enter the shop number 1");

  await type(staff, "Number of the shop", "1");
  await press(staff, "Use it for Cafe");
  await type(staff, "Amount in USDM", "3");
  await press(staff, "Charge");
  const link = await scan(staff.locator(".qr"));

  await owner.reload();
  await owner.getByRole("listitem").filter({ hasText: "Night shift" }).getByText("Remove").click();
  await press(owner, "Confirm");
  await sees(staff, "The shop has removed this till");
  expect(await staff.locator(".qr").count()).toBe(0);
  expect(await keys()).toEqual([keyOf(1)]);
  await expect(
    stage().chain.marsd("tx", "payments", "pay", link, "--from", "trader", "--yes"),
  ).rejects.toThrow(/signature/);
});

test("a review never brings back a till that was removed meanwhile", async () => {
  await payments(`open Cafe ${tills(1, 2, 3, 4, 5)} --from minter`);
  const owner = await stage().open(`/till#add=${keyOf(6)}`);
  await sees(owner, "A shop can have 5 tills. Remove one first.");
  await payments(`update 1 ${tills(1, 2)} --from minter`);
  await press(owner, "Add till 6666-6666");
  await sees(owner, "1111-1111, 2222-2222, 6666-6666");
  await payments(`update 1 ${tills(1)} --from minter`);
  await owner.getByRole("dialog").waitFor({ state: "detached" });
  await sign(owner, "Add till 6666-6666");
  await sees(owner, "belongs to your shop");
  expect(await keys()).toEqual([keyOf(1), keyOf(6)]);
});

test("a change to a list that may be old needs the owner's consent", async () => {
  await payments(`open Cafe ${tills(1)} --from minter`);
  const owner = await stage().open("/till");
  await sees(owner, "1111-1111");
  const release = await holdCalls(owner, stage().chain.rpc, "abci_query");
  await wakeNextDay(owner);
  await press(owner, "Remove");
  await sees(owner, "The list of tills may be out of date.");
  release();
  await owner.getByLabel("Continue anyway").check();
  await press(owner, "Confirm");
  await sees(owner, "The tills of shop 1 are now: None");
  expect(await keys()).toEqual([]);
});

test("an owner adds their own device with one press, beside the tills that stay", async () => {
  await payments(`open Cafe ${tills(1)} --from minter`);
  const owner = await stage().open("/till");
  await sees(owner, "1111-1111");
  await press(owner, "Add this device to Cafe");
  await sees(owner, "Amount in USDM");
  expect(await keys()).toEqual([keyOf(1), expect.stringMatching(/^0[23][0-9a-f]{64}$/)]);
});

test("an owner's own device needs consent too if the list may be old", async () => {
  await payments(`open Cafe ${tills(1)} --from minter`);
  const owner = await stage().open("/till");
  await sees(owner, "1111-1111");
  const release = await holdCalls(owner, stage().chain.rpc, "abci_query");
  await wakeNextDay(owner);
  await press(owner, "Add this device to Cafe");
  await sees(owner, "The list of tills may be out of date.");
  expect(await owner.getByRole("button", { name: "Confirm" }).isDisabled()).toBe(true);
  release();
});
