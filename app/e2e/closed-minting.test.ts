// A buyer whose USDC is on another chain, while late prices have closed minting.

import type { MsgTransfer } from "cosmjs-types/ibc/applications/transfer/v1/tx";
import { formatUnits, Mars } from "mars-sdk";
import type { Page } from "playwright-core";
import { afterAll, afterEach, beforeAll, expect, onTestFinished, test } from "vitest";
import { press, sees } from "./act";
import { chainWithIssuer, pretendIssuer } from "./issuer";
import { start } from "./processes";
import { Stage } from "./stage";

let stage: Stage;
let mars: Mars;
const marsd = (line: string) => stage.chain.marsd(...line.split(" "));

beforeAll(async () => {
  const chain = await chainWithIssuer();
  const [app, { app: url }] = await start<{ app: string }>(["app", "--port", "0"], chain.env);
  stage = await Stage.of(chain, url, app);
  mars = new Mars(await chain.network());
  await chain.feed();
  await chain.dev("increaseTime", { seconds: 200 });
  await marsd("tx payments open Cafe --till voter --from staker --yes");
  await chain.dev("setInterval", { milliseconds: 1_000 });
});
afterEach(async () => {
  await stage.closePages();
  expect(stage.faults.splice(0)).toEqual([]);
});
afterAll(() => stage?.end());

/** `confirm` signs what is under review, places that order, and returns its action and the uusdc that it spent. */
async function visit(
  path: string,
): Promise<{ page: Page; confirm(): Promise<{ action: object; paid: bigint }> }> {
  const signed: MsgTransfer[] = [];
  const page = await stage.open(path, { prepare: (blank) => pretendIssuer(blank, stage.chain, signed) });
  const confirm = async () => {
    await press(page, "Confirm");
    await expect.poll(() => signed.length).toBe(1);
    const { token, receiver, memo } = signed[0] ?? expect.unreachable();
    const [order, paid] = [JSON.parse(memo).mars, BigInt(token.amount)];
    await marsd(
      `tx wasm execute ${receiver} ${JSON.stringify({ order })} --amount ${formatUnits(paid, 6)}USDC --from deployer --yes`,
    );
    return { action: order.action, paid };
  };
  return { page, confirm };
}

async function visitInvoice(id: string): ReturnType<typeof visit> {
  const link = (await marsd(`invoice 4.5USDM --merchant 1 --id ${id} --till voter --quiet`)).trim();
  const opened = await visit(`/pay${link.slice(link.indexOf("#"))}`);
  await opened.page.getByLabel("You pay: asset").click();
  await opened.page.getByRole("dialog").getByText("USDC on Noble", { exact: true }).click();
  return opened;
}

const held = async () => (await mars.balance(await stage.chain.addressOf("minter"), "USDM")).amount;
const PURCHASE = "/mint?pay=100USDC@noble-1&get=USDM";

test("one signature buys the USDM that the review shows", async () => {
  const [{ page, confirm }, before] = [await visit(PURCHASE), await held()];
  await press(page, "Swap 100 USDC");
  const review = await page.getByRole("dialog").innerText();
  const least = mars.network.amount(/Minimum received\s*(\S+ USDM)/.exec(review)?.[1] ?? "").amount;
  expect(await confirm()).toMatchObject({ action: { buy: { min_out: `${least}` } }, paid: 100_000_000n });
  expect(review).toContain(formatUnits((await held()) - before, 6));
});

test("one signature pays an invoice, with the cost and the change that the review shows", async () => {
  const [{ page, confirm }, before] = [await visitInvoice("coffee"), await held()];
  await press(page, "Pay 4.50 USDM");
  const review = await page.getByRole("dialog").innerText();
  expect(review).toContain("Swap in the pools");
  const { action, paid } = await confirm();
  expect(action).toHaveProperty("buy_and_pay");
  const change = (await held()) - before;
  expect(change).toBeGreaterThan(0n);
  for (const amount of [paid, change]) expect(review).toContain(formatUnits(amount, 6));
  await sees(page, /Paid on .* by you/);
});

test("Portfolio sells USDM for USDC on the chain that issues it", async () => {
  const { page } = await visit("/portfolio");
  await page.getByRole("link", { name: "Sell USDM" }).click();
  await page
    .getByLabel("You get: asset")
    .filter({ hasText: /USDC.*Noble/ })
    .waitFor();
});

test("Portfolio lists an invoice that the gateway paid without change", async () => {
  await stage.chain.feed();
  onTestFinished(async () => void (await stage.chain.dev("increaseTime", { seconds: 200 })));
  const [{ page, confirm }, before] = [await visitInvoice("cake"), await held()];
  await press(page, "Pay 4.50 USDM");
  await confirm();
  expect(await held()).toBe(before);
  await page.goto(`${stage.url}/portfolio`);
  await sees(page, "You paid 4.5 USDM for invoice cake");
  // Another device cannot tell who placed the order.
  const elsewhere = (await visit("/portfolio")).page;
  const row = elsewhere
    .getByRole("link", { name: /^An order through the gateway paid 4.5 USDM to shop 1$/ })
    .first();
  await row.waitFor();
  expect(await elsewhere.locator(".feed").innerText()).not.toContain("cake");
  await row.click();
  await sees(elsewhere, "paid 4.5 USDM to shop 1");
  await sees(elsewhere, "Invoicecake");
});

test("Portfolio shows USDC from the other chain until it arrives", async () => {
  const sender = await stage.chain.addressOf("minter");
  const data = JSON.stringify({ denom: "uusdc", amount: "1000000000", sender, receiver: sender });
  const attributes = Object.entries({
    packet_data_hex: Buffer.from(data).toString("hex"),
    packet_src_channel: "channel-1",
    packet_sequence: "1",
  }).map(([key, value]) => ({ key, value }));
  const events = [
    { type: "ibc_transfer", attributes: [] },
    { type: "send_packet", attributes },
  ];
  const page = await stage.open(PURCHASE, {
    prepare: (blank) => pretendIssuer(blank, stage.chain, [], events),
  });
  await sees(page, "On its way");
  await page.goto(`${stage.url}/portfolio`);
  await sees(page, /1,000 USDC to .*, from Noble/);
  events.push({ type: "acknowledge_packet", attributes });
  await page.getByText("from Noble").waitFor({ state: "detached" });
});
