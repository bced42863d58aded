import { expect, test } from "vitest";
import { violations } from "./accessibility";
import { press, sees, sign, type } from "./act";
import { scan } from "./camera";
import { BORROWER, borrow } from "./loan";
import { staged } from "./stage";

const stage = staged();

test("a loan is topped up and extended from the portfolio", async () => {
  await borrow(stage().chain);
  const page = await stage().open("/portfolio", BORROWER);
  await press(page, "Add collateral");
  await type(page, "You add", "0.1");
  await sign(page, "Add 0.1 BTC");
  await page.getByRole("dialog").getByText("You locked 0.1 BTC").waitFor();
  await press(page, "Close");

  await press(page, "Extend");
  await press(page, /^Extend to /);
  const debt = await page.getByRole("dialog", { name: "Review" }).getByRole("definition").first().innerText();
  await press(page, "Confirm");
  await page.locator(".loan").getByText(debt).waitFor();
  await press(page, "Extend");
  await sees(page, "No later maturity is open yet");
});

test("the code for receiving holds the account's address", async () => {
  const page = await stage().open("/portfolio", BORROWER);
  await press(page, "Receive");
  expect(await scan(page.getByRole("img", { name: /^Your address/ }))).toBe(
    await stage().chain.addressOf("trader"),
  );
  expect(await violations(page)).toEqual([]);
});
