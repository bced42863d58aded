// Double presses, wrong addresses and lost connections: nothing happens twice, and the app says what to do next.

import { toBech32 } from "@cosmjs/encoding";
import { Mars } from "mars-sdk";
import { expect, test } from "vitest";
import { press, sees, sign, type } from "../act";
import { staged } from "../stage";

const stage = staged();
const marsd = (line: string) => stage().chain.marsd(...line.split(" "));
const EARLIER = "This is an earlier transaction";
const TO = /^To an address on/;

test("while an outcome is unknown, the form signs nothing new, and resends the same bytes", async () => {
  const { chain } = stage();
  const page = await stage().open(`/send?pay=5.847954USDC&memo=Rent&to=${await chain.addressOf("trader")}`);
  const sent = new Set<string>();
  let isLost = true;
  await page.route(`${chain.rpc}/`, (route) => {
    const { method, params } = route.request().postDataJSON();
    if (method !== "broadcast_tx_sync") return route.continue();
    sent.add(params.tx);
    return isLost
      ? route.fulfill({ body: "", headers: { "access-control-allow-origin": "*" } })
      : route.continue();
  });
  await page.getByRole("button", { name: "Send 5.847954 USDC" }).dblclick();
  await press(page, "Confirm");
  await sees(page, "Looking for it.");
  // The visitor comes back after the deadline.
  await page.addInitScript("{ const now = Date.now; Date.now = () => now() + 700_000; }");
  await page.reload();
  await sees(page, "Not found yet");
  await type(page, "You send", "1");
  await sees(page, "Send 1 USDC");
  expect(await page.getByRole("button", { name: "Send 1 USDC" }).isDisabled()).toBe(true);
  await press(page, "Resend it");
  await sees(page, "Resending failed.");
  isLost = false;
  await press(page, "Resend it");
  await sees(page, /^MemoRent$/);
  await sees(page, /^Balance change−5\.847954 USDC$/);
  expect(sent.size).toBe(1);
  await sees(page, EARLIER);
  expect(await page.getByLabel("You send", { exact: true }).inputValue()).toBe("1");
});

test("an unknown outcome locks the form in a tab that was already open, but not for another account", async () => {
  const { chain } = stage();
  const first = await stage().open(`/send?pay=5USDC&to=${await chain.addressOf("voter")}`);
  const url = first.url();
  const openTab = async (account: string) => {
    const page = await first.context().newPage();
    await page.addInitScript(
      `localStorage["mars.wallet"] = "Test account"; localStorage["mars.test-account"] = "${account}";`,
    );
    await page.goto(url);
    await page.getByRole("button", { name: "Send 5 USDC" }).click({ trial: true });
    return page;
  };
  await first.getByRole("button", { name: "Send 5 USDC" }).click({ trial: true });
  const second = await openTab("minter");
  await first
    .context()
    .route(`${chain.rpc}/`, (route) =>
      route.request().postDataJSON().method === "broadcast_tx_sync"
        ? route.fulfill({ body: "", headers: { "access-control-allow-origin": "*" } })
        : route.continue(),
    );
  await press(first, "Send 5 USDC");
  await press(first, "Confirm");
  await sees(first, "Looking for it.");
  await sees(second, "Wait for a block");
  expect(await second.locator("main [type=submit]").isDisabled()).toBe(true);
  await first.close();

  const trader = await openTab("trader");
  await second.context().unrouteAll();
  await sees(second, "You sent 5 USDC");
  expect(await second.getByLabel("You send", { exact: true }).inputValue()).toBe("");
  expect(await trader.locator("main .note.good").count()).toBe(0);
  expect(await trader.getByLabel("You send", { exact: true }).inputValue()).toBe("5");
});

test("another tab's payment closes a review, is labeled, and empties only a form with the same payment", async () => {
  const { chain } = stage();
  const [paid, other] = [await chain.addressOf("guardian"), await chain.addressOf("voter")];
  const first = await stage().open(`/send?pay=7USDC&to=${paid}`);
  const [context, url] = [first.context(), first.url()];
  await first.getByRole("button", { name: "Send 7 USDC" }).click({ trial: true });
  await context.addInitScript(
    `localStorage["mars.wallet"] = "Test account"; localStorage["mars.test-account"] = "minter";`,
  );
  const [second, third] = [await context.newPage(), await context.newPage()];
  await second.goto(url.replace(paid, other));
  await press(second, "Send 7 USDC");
  await context.route(`${chain.rpc}/`, (route) =>
    route.request().postDataJSON().method === "broadcast_tx_sync"
      ? route.fulfill({ body: "", headers: { "access-control-allow-origin": "*" } })
      : route.continue(),
  );
  await press(first, "Send 7 USDC");
  await press(first, "Confirm");
  await sees(first, "Looking for it.");
  await first.close();
  await sees(second, EARLIER);
  await expect.poll(() => second.getByRole("button", { name: "Confirm", exact: true }).count()).toBe(0);

  // This tab learns of the success before it has a form.
  let release = () => {};
  const released = new Promise<void>((resolve) => (release = resolve));
  await third.route(/assets\/send-[^/]*\.js/, (route) => released.then(() => route.continue()));
  await third.goto(url, { waitUntil: "commit" });
  const known = () => third.evaluate(() => Object.values(sessionStorage).join());
  await expect.poll(known).toContain('"signed"');
  await context.unrouteAll();
  await expect.poll(known).toContain('"outcome"');
  release();
  await sees(third, "You sent 7 USDC");
  await expect.poll(() => third.getByLabel("You send", { exact: true }).inputValue()).toBe("");
  await sees(second, "You sent 7 USDC");
  await sees(second, EARLIER);
  expect(await second.getByLabel("You send", { exact: true }).inputValue()).toBe("7");
});

test("the address field says what is wrong, and takes an address in upper case", async () => {
  const { chain } = stage();
  const mars = new Mars(await chain.network());
  const { lp_token } = await mars.query(mars.network.query("swap", { pool: { pool: 2 } }));
  const friend = await chain.addressOf("trader");
  const page = await stage().open("/send?pay=5USDC");
  for (const [typed, words] of [
    [friend.slice(0, -3), "It is too short or too long."],
    [friend.slice(0, -1) + (friend.endsWith("q") ? "p" : "q"), "It has a typo."],
    [`M${friend.slice(1)}`, "It mixes upper and lower case."],
    [`0x${"12".repeat(20)}`, "Those start with mars1."],
    ["mars17xpfvakm2amg962yls6f84z3kell8c5ldy6e7x", "This account belongs to the chain itself."],
    [lp_token, "This is the address of a token."],
    [mars.network.address("swap"), "This is the address of the swap contract."],
    [mars.network.address("governance"), "will belong to the MarsDAO"],
  ] as const) {
    await page.getByLabel(TO).fill(typed);
    await sees(page, words);
  }
  // An interchain account has a long address, but no contract.
  await page.getByLabel(TO).fill(
    toBech32(
      "mars",
      Uint8Array.from({ length: 32 }, (_, at) => at * 7),
    ),
  );
  await page.getByRole("button", { name: "Send 5 USDC" }).click({ trial: true });
  await page.getByLabel(TO).fill(friend.toUpperCase());
  await sign(page, "Send 5 USDC");
  await sees(page, `Recipient${friend}`);
});

test("a contract that the network file does not list is paid only with consent", async () => {
  const file = await stage().chain.network();
  const { vesting, ...contracts } = file.mars.contracts;
  const page = await stage().open(`/send?pay=5USDC&to=${vesting?.address}`, {
    prepare: async (page) =>
      void (await page.route("**/network.json", async (route) => {
        const served = await (await route.fetch()).json();
        await route.fulfill({ json: { ...served, mars: { ...served.mars, contracts } } });
      })),
  });
  await sees(page, "This looks like a contract.");
  expect(await page.locator("main [type=submit]").isDisabled()).toBe(true);
  await page.getByLabel("It is a wallet").check();
  await sign(page, "Send 5 USDC");
  await sees(page, "You sent 5 USDC");
});

test("Activity keeps its filter, and says when nothing matches", async () => {
  await marsd("tx treasury mint 100USDC --from minter --yes");
  const page = await stage().open("/activity");
  await page.getByLabel("Contract").selectOption("USDM");
  await page.reload();
  await sees(page, "You minted 100 USDM");
  expect(await page.getByLabel("Contract").inputValue()).toBe("usdm");
  await page.getByLabel("Contract").selectOption("payments");
  await sees(page, "Nothing matches this filter.");
});

test("the composer refuses an empty change, and words a rejected value in its unit", async () => {
  const page = await stage().open("/dao/new");
  await press(page, "Change parameters");
  await sees(page, "No parameter is changed yet.");
  await sees(page, "Correct message 1 first");
  await page.getByRole("textbox", { name: /^Exit fee/ }).fill("0.125");
  await sees(page, "Enter a multiple of 0.01 %.");
  await page.getByLabel("Contract of message 1").selectOption("staking");
  await page.getByRole("textbox", { name: /^Unbonding period/ }).fill("45000");
  await press(page, "Simulate");
  await sees(page, /Unbonding: .* is not between .* and 30 days\./);
});

test("a till issues one invoice for a double tap, and a full refund ends in a receipt", async () => {
  await marsd("tx treasury mint 100USDC --from trader --yes");
  await marsd("tx treasury mint 100USDC --from minter --yes");
  const till = await stage().open("/till");
  await till.getByText("Join a shop as staff").click();
  await type(till, "Number of the shop", "99");
  await sees(till, "There is no such shop.");
  await type(till, "Name of a new shop", "Cafe");
  await press(till, "Open the shop");
  await type(till, "Amount in USDM", "5");
  await till.locator("form.slip").evaluate((form: HTMLFormElement) => [1, 2].map(() => form.requestSubmit()));
  await press(till, "Hide");
  const stored = await till.evaluate(() => Object.values(localStorage).join(" "));
  const [link, ...others] = new Set(stored.match(/http[^"]+#pay[^"]+/g));
  expect(others).toEqual([]);

  await marsd(`tx payments pay ${link} --from trader --yes`);
  await press(till, "Refund");
  await type(till, "You refund", "5");
  await sign(till, "Refund 5 USDM");
  await till.getByRole("dialog").getByText("Shop 1 refunded 5 USDM.").waitFor();
  await sees(till, "was paid, and 5.00 USDM were refunded.");
  const buyer = await stage().open("/activity", { wallet: { account: "trader" } });
  await sees(buyer, /Shop 1 refunded 5 USDMCafe \(shop 1\)/);
  await sees(await stage().open(link ?? "", { wallet: { account: "voter" } }), "Somebody else paid");
});
