// Every page, a mint and a payment, in the engines of Safari and Firefox. extended/tour.ts has the rest.

import { beforeAll, describe, expect, test } from "vitest";

import { speaker } from "../languages";
import { PAGES } from "../pages";
import { inEngine } from "./engine";

const { tab, marsd, urlOf, origin } = inEngine();

test.each(Object.entries(PAGES))("%s opens", async (path, words) => {
  await tab.open(urlOf(path));
  await tab.sees(words);
  await tab.settles();
});

test("an error of the page fails a test", async () => {
  await tab.open(urlOf("/pay"));
  const fail = () => dispatchEvent(new ErrorEvent("error", { message: "Deliberate" }));
  await expect(tab.until(fail)).rejects.toThrow(/^Deliberate/);
});

test("a mint ends with the focus on its receipt", async () => {
  await tab.open(urlOf("/mint?way=mint&pay=USDC"));
  await tab.sees("Enter an amount");
  await tab.type("form input", "12.5");
  await tab.press("Mint 12.5 USDM");
  await tab.press("Confirm");
  await tab.sees("You minted 12.5 USDM for 12.5 USDC");
  await tab.until(
    () =>
      document.querySelector("form .tx-status > .note.good")?.closest("[tabindex]") ===
      document.activeElement,
  );
});

describe("an invoice's link", () => {
  beforeAll(async () => {
    await marsd("tx treasury mint 100USDC --from minter --yes");
    await marsd("keys add till");
    await marsd("tx payments open Cafe --till till --from staker --yes");
  });

  test.each(["en", "es", "zh"])("opens and is paid in %s", async (language) => {
    const say = speaker(language);
    const link = await marsd(
      `invoice 4.5USDM --merchant 1 --id ${language} --till till --page ${origin()}/ --quiet`,
    );
    await tab.open(urlOf(link, language));
    await tab.sees("Cafe");
    await tab.press(say("Pay {amount}", { amount: "4.50 USDM" }));
    await tab.press(say("Confirm"));
    await tab.until(() => document.querySelector(".payment > p[role=status] b") !== null);
    await tab.until(() => document.activeElement !== document.body);
  });
});
