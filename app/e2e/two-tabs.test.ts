// A payment is interrupted at each of its steps while a second tab offers it too. The chain counts the payments.

import { join } from "node:path";

import type { Page } from "playwright-core";
import { describe, expect, inject, test } from "vitest";
import { atStep, press, sees, sign, type } from "./act";
import { staged } from "./stage";

const stage = staged();
const SEND = "Send 8 USDC";
const SENT = "You sent 8 USDC";
const NOT_OWN = "This is an earlier transaction, or one from another tab";
const ELSEWHERE = "Another tab is handling it.";
const NOT_SENT = "What you confirmed in this tab was not sent.";

const shows = async (tab: Page, words: string) => (await tab.getByText(words).count()) > 0;
const submit = (tab: Page) => tab.locator("main [type=submit]");
const script = (tab: Page, change: object) =>
  tab.evaluate((next) => Object.assign(window.script ?? {}, next), change);

/** Two tabs of one browser, with the same payment in their forms. `paid` counts the USDC that has arrived since. */
async function openTabs(locks = true) {
  const { chain } = stage();
  const to = await chain.addressOf("guardian");
  const balance = async () => {
    const output = await chain.marsd("query", "bank", "balance", to, "uusdc", "--output", "json");
    return Number(JSON.parse(output).balance.amount) / 1e6;
  };
  const before = await balance();
  const path = `/send?pay=8USDC&to=${to}`;
  const first = await stage().open(path, {
    async wallet(page) {
      const context = page.context();
      await context.addInitScript(`window.script ??= {}; localStorage["mars.wallet"] ??= "Keplr";`);
      await context.addInitScript({ path: join(inject("stage"), "wallet.js") });
      if (!locks) await context.addInitScript("delete Navigator.prototype.locks");
    },
  });
  const second = await first.context().newPage();
  second.on("pageerror", (error) => stage().faults.push(error.message));
  await second.goto(new URL(path, stage().url).href);
  for (const tab of [first, second]) await submit(tab).click({ trial: true });
  async function paid(): Promise<number> {
    await chain.dev("mine", { blocks: 1 });
    return (await balance()) - before;
  }
  return { first, second, paid };
}

/** Opens the review, and waits until it can be confirmed. */
async function review(tab: Page): Promise<void> {
  await press(tab, SEND);
  await tab.getByRole("button", { name: "Confirm", exact: true }).click({ trial: true });
}

/** Answers a tab's calls with nothing, from now or from its first broadcast, until the returned function is called. */
async function cut(tab: Page, from: "now" | "before the broadcast" | "after the broadcast" = "now") {
  let isCut = from === "now";
  await tab.route(`${stage().chain.rpc}/`, async (route) => {
    const isBroadcast = route.request().postData()?.includes("broadcast_tx") ?? false;
    isCut ||= isBroadcast;
    if (!isCut) return route.continue();
    if (isBroadcast && from === "after the broadcast") await route.fetch();
    await route.fulfill({ body: "", headers: { "access-control-allow-origin": "*" } });
  });
  return () => tab.unrouteAll({ behavior: "ignoreErrors" });
}

/** Stops a tab's scripts as a phone does, which leaves it its locks, until the returned function is called. */
async function freeze(tab: Page): Promise<() => Promise<unknown>> {
  const session = await tab.context().newCDPSession(tab);
  await session.send("Debugger.enable");
  const paused = new Promise((resolve) => session.once("Debugger.paused", resolve));
  await session.send("Debugger.pause");
  await paused;
  return () => session.send("Debugger.disable");
}

/** Each confirms the payment, leaves it at a step, and returns the function that lets it go on. */
const STEPS = {
  async "the check"(tab: Page) {
    await review(tab);
    let release = (): void => {};
    const released = new Promise<void>((resolve) => (release = resolve));
    await tab.route(`${stage().chain.rpc}/`, (route) => released.then(() => route.continue()));
    await press(tab, "Confirm");
    return async () => release();
  },
  async "the wallet's prompt"(tab: Page) {
    await script(tab, { reading: true });
    await sign(tab, SEND);
    await atStep(tab, "Confirm in your wallet");
    return () => script(tab, { reading: false });
  },
  "a lost broadcast": (tab: Page) => broadcastWithoutAnswer(tab, false),
  "a lost response": (tab: Page) => broadcastWithoutAnswer(tab, true),
  async "the wait for a block"(tab: Page) {
    const { chain } = stage();
    await chain.dev("setAutomine", { on: false });
    await sign(tab, SEND);
    await expect.poll(async () => JSON.stringify(await chain.dev("mempool"))).toMatch(/[0-9A-F]{64}/i);
    const restore = await cut(tab);
    await chain.dev("setInterval", { milliseconds: 300 });
    return restore;
  },
};
type Step = keyof typeof STEPS;
const UNSIGNED: Step[] = ["the check", "the wallet's prompt"];
const SIGNED: Step[] = ["a lost broadcast", "a lost response", "the wait for a block"];

async function broadcastWithoutAnswer(tab: Page, delivers: boolean) {
  const restore = await cut(tab, delivers ? "after the broadcast" : "before the broadcast");
  await sign(tab, SEND);
  await sees(tab, "Looking for it.");
  return restore;
}

/** Waits for the receipt, and checks whose the tab says it is. */
async function expectReceipt(tab: Page, whose: "own" | "not own"): Promise<void> {
  await sees(tab, SENT);
  expect(await shows(tab, NOT_OWN)).toBe(whose === "not own");
  await expect.poll(() => tab.getByLabel("You send", { exact: true }).inputValue()).toBe("");
}

describe.each([
  ["with Web Locks", true],
  ["without Web Locks", false],
])("%s", (_, locks) => {
  test.each([...UNSIGNED, ...SIGNED])("a payment that stalls at %s blocks the other tab", async (step) => {
    const { first, second, paid } = await openTabs(locks);
    await review(second);
    const goOn = await STEPS[step](first);
    await sees(second, ELSEWHERE);
    await sees(second, "Amount: 8 USDC");
    expect(await second.getByRole("dialog").count()).toBe(0);
    expect(await submit(second).isDisabled()).toBe(true);
    await goOn();
    await expectReceipt(first, "own");
    await expectReceipt(second, "not own");
    expect(await paid()).toBe(8);
  });

  test.each(UNSIGNED)("if a tab closes at %s, the other can pay", async (step) => {
    const { first, second, paid } = await openTabs(locks);
    await STEPS[step](first);
    await sees(second, ELSEWHERE);
    await first.close();
    await sign(second, SEND);
    await expectReceipt(second, "own");
    expect(await paid()).toBe(8);
  });

  test.each(SIGNED)("if a tab closes after %s, the other finishes the payment", async (step) => {
    const { first, second, paid } = await openTabs(locks);
    await STEPS[step](first);
    await sees(second, "Do not send it again.");
    await first.close();
    await expectReceipt(second, "not own");
    expect(await paid()).toBe(8);
  });

  test("a tab that froze with its prompt open sends nothing once the other has paid", async () => {
    const { first, second, paid } = await openTabs(locks);
    const approve = await STEPS["the wallet's prompt"](first);
    await sees(second, ELSEWHERE);
    const wake = await freeze(first);
    await sign(second, SEND);
    await expectReceipt(second, "own");
    const broadcasts: unknown[] = [];
    first.on(
      "request",
      (request) => request.postData()?.includes("broadcast_tx") && broadcasts.push(request),
    );
    await wake();
    await approve();
    await expectReceipt(first, "not own");
    await sees(first, NOT_SENT);

    // A tab sends in turn, so its first signature has been dealt with when this payment is done.
    await type(first, "You send", "1");
    await sign(first, "Send 1 USDC");
    await sees(first, "You sent 1 USDC");
    expect([broadcasts.length, await paid()]).toEqual([1, 9]);
  });

  test("if a tab freezes after signing, the other finishes the payment", async () => {
    const { first, second, paid } = await openTabs(locks);
    await STEPS["a lost broadcast"](first);
    const wake = await freeze(first);
    await expectReceipt(second, "not own");
    await wake();
    await expectReceipt(first, "own");
    expect(await paid()).toBe(8);
  });

  test("of two confirmations at once, one pays, and the other says that it sent nothing", async () => {
    const { first, second, paid } = await openTabs(locks);
    const tabs = [first, second];
    for (const tab of tabs) {
      await script(tab, { reading: true });
      await review(tab);
      // The other tab's confirmation would close this review, so each holds on to its button.
      await tab.getByRole("button", { name: "Confirm", exact: true }).evaluate((button: HTMLElement) => {
        const channel = new BroadcastChannel("confirm");
        channel.onmessage = () => button.click();
        Object.assign(window, { channel });
      });
    }
    await first.evaluate(() => new BroadcastChannel("confirm").postMessage(""));
    await Promise.any(tabs.map((tab) => sees(tab, ELSEWHERE)));
    for (const tab of tabs) await script(tab, { reading: false });
    for (const tab of tabs) await sees(tab, SENT);
    const labels = await Promise.all(tabs.map((tab) => shows(tab, NOT_OWN)));
    expect([labels.sort(), await paid()]).toEqual([[false, true], 8]);
  });

  test("a declined prompt frees both tabs, and each can repeat a payment on purpose", async () => {
    const { first, second, paid } = await openTabs(locks);
    await STEPS["the wallet's prompt"](first);
    await sees(second, ELSEWHERE);
    await script(first, { reading: false, reject: "sign" });
    await sees(first, "You declined in the wallet.");
    await script(first, { reject: "" });
    await sign(second, SEND);
    await expectReceipt(second, "own");
    for (const tab of [first, second, second]) {
      await sees(tab, SENT);
      await type(tab, "You send", "8");
      await sign(tab, SEND);
      await expectReceipt(tab, "own");
    }
    expect(await paid()).toBe(32);
  });

  test("a reload shows the amount and the hash of an unknown outcome", async () => {
    const { first, second, paid } = await openTabs(locks);
    await second.close();
    await stage().chain.dev("setAutomine", { on: false });
    await sign(first, SEND);
    await atStep(first, "Wait for a block");
    await first.reload();
    await sees(first, "Amount: 8 USDC");
    await sees(first, /Do not send it again\. [0-9A-F]{64}/);
    await stage().chain.dev("setInterval", { milliseconds: 300 });
    await expectReceipt(first, "not own");
    expect(await paid()).toBe(8);
  });
});

test.each([
  ["is declined", "sign", "You declined in the wallet.", 8],
  ["succeeds", "", "You sent 3 USDC", 11],
])("a frozen tab gets its receipt after the other's next payment %s", async (_, reject, ending, total) => {
  const { first, second, paid } = await openTabs();
  const restore = await STEPS["a lost response"](first);
  const wake = await freeze(first);
  await expectReceipt(second, "not own");
  await script(second, { reject });
  await type(second, "You send", "3");
  await sign(second, "Send 3 USDC");
  await sees(second, ending);
  await wake();
  await restore();
  await expectReceipt(first, "own");
  expect([await shows(second, ending), await paid()]).toEqual([true, total]);
});

test("a different payment waits in its form, and is then made too", async () => {
  const { first, second, paid } = await openTabs();
  await type(second, "You send", "3");
  const goOn = await STEPS["the wallet's prompt"](first);
  await sees(second, ELSEWHERE);
  await goOn();
  await sees(second, SENT);
  await sign(second, "Send 3 USDC");
  await sees(second, "You sent 3 USDC");
  expect(await paid()).toBe(11);
});

test("an equal payment from another device is not reported as this tab's own", async () => {
  const [here, there] = [await openTabs(), await openTabs()];
  const restore = await STEPS["a lost broadcast"](here.first);
  await sign(there.first, SEND);
  await expectReceipt(there.first, "own");
  await restore();
  for (const tab of [here.first, here.second]) await sees(tab, "from another tab or device took its place");
  expect(await here.paid()).toBe(8);
});

test("a pending swap whose node is cut off advises only not to send it again", async () => {
  const { chain } = stage();
  await chain.marsd("tx", "treasury", "mint", "100USDC", "--from", "minter", "--yes");
  const page = await stage().open("/swap?way=swap&pay=5USDM&get=USDC");
  await submit(page).click({ trial: true });
  await chain.dev("setAutomine", { on: false });
  await sign(page, "Swap 5 USDM");
  await expect.poll(async () => JSON.stringify(await chain.dev("mempool"))).toMatch(/[0-9A-F]{64}/i);
  await cut(page);
  await sees(page, "Do not send it again.");
  await sees(page, "Amount: 5 USDM");
  expect(await shows(page, "You can still cash out")).toBe(false);
});

test("disconnecting in one tab disconnects the other", async () => {
  const { first, second } = await openTabs();
  await press(first, /^minter/);
  await press(first, "Disconnect");
  await expect.poll(() => second.getByRole("button", { name: /^minter/ }).count()).toBe(0);
  expect(await submit(second).count()).toBe(0);
});
