// Money on the chain that issues USDC. That chain is a mock here; keplr/two-chains.ts sends on a real one.

import { MsgSend } from "cosmjs-types/cosmos/bank/v1beta1/tx";
import { Tx } from "cosmjs-types/cosmos/tx/v1beta1/tx";
import { fromBase64 } from "mars-sdk/wire";
import type { Page } from "playwright-core";
import { afterEach, beforeAll, expect, test } from "vitest";
import { message } from "../../sdk/test/protobuf";
import { refusals } from "../../tests/vectors/escrows.json";
import { addressOn } from "../src/actions/addresses";
import { voucher } from "../src/actions/channels";
import { atStep, pick, press, sees, type } from "./act";
import { chainWithIssuer, pretendIssuer } from "./issuer";
import { speaker } from "./languages";
import { start } from "./processes";
import { inspectScreen, LOCALES } from "./screen";
import { Stage } from "./stage";

let stage: Stage;
let exchange: string;

beforeAll(async () => {
  const chain = await chainWithIssuer();
  const file = await chain.network();
  const fees = { fee_tokens: [{ denom: "uusdc", average_gas_price: 0.1 }] };
  const chains = (file.mars.chains ?? []).map((each) => ({ ...each, fees }));
  await chain.writeNetwork({ ...file, mars: { ...file.mars, chains } });
  await chain.feed();
  await chain.marsd("dev", "set-balance", "minter", "77000000uusdc");
  exchange = await chain.addressOf("guardian");
  const [app, { app: url }] = await start<{ app: string }>(["app", "--port", "0"], chain.env);
  stage = await Stage.of(chain, url, app);
  return () => stage.end();
});

afterEach(async () => {
  await stage.closePages();
  expect(stage.faults.splice(0)).toEqual([]);
});

async function wallet(page: Page): Promise<void> {
  await page.addInitScript('localStorage["mars.wallet"] = "Test account"');
  await pretendIssuer(page, stage.chain, []);
}

test.each(LOCALES)("it is listed, and all of it is sent once, with the memo shown: %s", async (locale) => {
  const say = speaker(locale);
  const page = await stage.open("/", { wallet, width: 360, locale });
  const sent = new Set<string>();
  // The broadcast stays unanswered.
  await page.route(`${stage.chain.rpc}/noble`, (route) => {
    const tx = route.request().postDataJSON().params?.tx;
    return tx ? sent.add(tx) : route.fallback();
  });
  await sees(page, "77 USDC");
  await inspectScreen(page, `${locale}-remote`);
  await page.getByRole("link", { name: "77 USDC" }).click();
  await type(page, say("To an address on {to}", { to: "Noble" }), exchange);
  await type(page, say("Memo (optional, public)"), " 0012 3 ");
  await page.reload();
  await press(page, say("Max"));
  await inspectScreen(page, `${locale}-memo`);
  await page.getByRole("button", { name: "76.95 USDC" }).click();
  await page.getByRole("dialog").getByText("0012 3").waitFor();
  await inspectScreen(page, `${locale}-review`);
  await press(page, say("Confirm"));
  await expect.poll(() => sent.size).toBe(1);
  await page.reload();
  await atStep(page, say("Wait for a block"));
  expect(await page.getByLabel(say("You send"), { exact: true }).inputValue()).toBe("");

  const bodies = [...sent].map((tx) => Tx.decode(fromBase64(tx)).body);
  expect(bodies.map((body) => body?.memo)).toEqual(["0012 3"]);
  expect(bodies[0]?.messages.map(({ value }) => MsgSend.decode(value))).toMatchObject([
    { toAddress: exchange, amount: [{ denom: "uusdc", amount: "76950000" }] },
  ]);
});

test("the form follows the asset's chain, and names what is wrong with address and memo", async () => {
  const page = await stage.open("/send?pay=5USDM", { wallet });
  await pick(page, "You send", "USDC on Noble");
  await type(page, "To an address on Noble", addressOn("osmo", exchange));
  await sees(page, "This is not an address on Noble.");
  await type(page, "To an address on Noble", exchange);
  await type(page, "Memo (optional, public)", "7".repeat(600));
  await sees(page, "The memo is too long: 600 bytes. The limit is 256.");
  await page.getByRole("button", { name: "Correct the memo", disabled: true }).waitFor();
  await pick(page, "You send", "XMS");
  await sees(page, "To an address on Mars");
  await page.goto(`${stage.url}/send?pay=5USDC@osmosis-1&to=${exchange}`);
  await sees(page, "This asset's chain is not available");
});

test("it stays in view and can be sent after the channel's client has expired", async () => {
  const prepare = (page: Page) => pretendIssuer(page, stage.chain, [], [], "Expired");
  const page = await stage.open("/", { wallet, prepare, width: 360 });
  await page.getByRole("link", { name: "77 USDC" }).click();
  await sees(page, "Balance 77");
});

test("a chain that cannot be reached is named, and the total is only a lower bound", async () => {
  const page = await stage.open("/", { wallet });
  await sees(page, "77 USDC");
  await page.route(`${stage.chain.rpc}/noble`, (route) =>
    route.fulfill({ body: "<html>Bad Gateway</html>" }),
  );
  const outage = "Noble cannot be reached, so your balance there is unknown.";
  await page.reload();
  await sees(page, outage);
  await page.setViewportSize({ width: 360, height: 740 });
  await sees(page, "Balance, at least");
  await sees(page, outage);
  await page.goto(`${stage.url}/send?pay=USDC@noble-1`);
  await sees(page, outage);
});

const withCounter = (counter: string) => async (page: Page) => {
  const coin = (denom: string, amount: string): Uint8Array => message([1, message([1, denom], [2, amount])]);
  const figures = {
    SupplyOf: coin(voucher({ port: "transfer", channel: "channel-0" }, "uusdc"), "5000000"),
    Balance: coin("uusdc", "6000000"),
    TotalEscrowForDenom: coin("uusdc", counter),
  };
  await page.addInitScript('localStorage["mars.wallet"] = "Test account"');
  await pretendIssuer(page, stage.chain, [], [], "Active", figures);
};

test.each([
  ["9000000", "Noble holds enough for all the USDC on this chain."],
  ["3999999", "A node of Noble reports that 1.000001 USDC could not return there."],
  ["", "Not checked. The other chain's node gave no usable answer."],
])("the treasury's page compares the supply with an escrow counter of '%s'", async (counter, verdict) => {
  const page = await stage.open("/treasury", { wallet: withCounter(counter), width: 360 });
  await sees(page, verdict);
});

test("the first page and every form that sends USDC from Noble warn of a short escrow", async () => {
  const marsd = async (line: string) => (await stage.chain.marsd(...line.split(" "))).trim();
  await marsd("keys add till");
  await marsd("tx payments open Cafe --till till --from staker --yes");
  const invoice = await marsd(`invoice 1USDM --merchant 1 --id a --till till --page ${stage.url}/ --quiet`);
  const warning = "You could lose any USDC that you bring from Noble.";
  const page = await stage.open("/mint?pay=10USDC@noble-1", { wallet: withCounter("1"), width: 360 });
  await sees(page, warning);
  for (const path of ["/", "/overview", "/transfer?way=back"]) {
    await page.goto(stage.url + path);
    await sees(page, warning);
  }
  await page.goto(invoice);
  await pick(page, "You pay", "USDC on Noble");
  await sees(page, warning);
});

/** Noble's figures are fine, but it answers every simulation with this error. */
const refusing = (log: string) => async (page: Page) => {
  await withCounter("9000000")(page);
  await page.route(`${stage.chain.rpc}/noble`, (route) => {
    const call = route.request().postDataJSON();
    if (!call.params?.path?.endsWith("/Simulate")) return route.fallback();
    return route.fulfill({ json: { id: call.id, result: { response: { code: 6, codespace: "sdk", log } } } });
  });
};

test("during a freeze, an exit, a sale and a transfer to Noble need consent, and deposits say why they fail", async () => {
  await stage.chain.marsd("dev", "set-balance", "minter", "100USDC");
  await stage.chain.marsd("tx", "treasury", "mint", "50USDC", "--from", "minter", "--yes");
  const frozen = "A node of Noble reports that the issuer has frozen the USDC in escrow there.";
  const page = await stage.open("/treasury", { wallet: refusing(refusals.paused), width: 360 });
  await sees(page, frozen);
  const forms = [
    "/swap?pay=20USDM&way=exit",
    "/swap?pay=20USDM&get=USDC@noble-1",
    "/swap?pay=5USDC&get=USDC@noble-1",
  ];
  for (const [at, path] of [...forms, "/transfer"].entries()) {
    await page.goto(stage.url + path);
    if (path === "/transfer") await type(page, "You send", "5", "USDC");
    await sees(page, `You could be left with USDC that cannot return to Noble. ${frozen}`);
    expect(await page.locator("form").innerText()).not.toContain("within a minute");
    const button = page.locator("form button[type=submit]");
    expect(await button.isDisabled()).toBe(true);
    await inspectScreen(page, `frozen-${at}`);
    await page.getByLabel(/anyway$/).check();
    await button.click();
    await page.getByRole("dialog").getByText(frozen).waitFor();
    await page.getByRole("button", { name: "Confirm", disabled: false }).waitFor();
  }
  await page.goto(`${stage.url}/mint?pay=5USDC@noble-1`);
  await sees(page, `You could lose any USDC that you bring from Noble. ${frozen}`);
  await sees(page, "The coin's issuer has blocked this transfer.");
  await inspectScreen(page, "frozen-deposit");
});

test("a hook that runs out of gas is no freeze, but a transfer needs consent", async () => {
  const page = await stage.open("/treasury", { wallet: refusing(refusals.hook_out_of_gas), width: 360 });
  await sees(page, "Noble holds enough for all the USDC on this chain.");
  await sees(page, "Not checked for a freeze. A simulated transfer failed for another reason.");
  await page.goto(`${stage.url}/swap?pay=5USDC&get=USDC@noble-1`);
  await sees(page, "a simulated transfer failed on the issuer's chain.");
  expect(await page.locator("form").innerText()).not.toContain("within a minute");
  await page.getByLabel(/anyway$/).check();
  await page.locator("form button[type=submit]:enabled").waitFor();
});

test("a freeze that begins during the review stops Confirm until it is accepted, but an outage does not", async () => {
  const page = await stage.open("/swap?pay=5USDC&get=USDC@noble-1", { wallet: withCounter("9000000") });
  await sees(page, "Usually within a minute");
  await page.locator("form button[type=submit]").click();
  await page.getByRole("button", { name: "Confirm", disabled: false }).waitFor();
  await refusing(refusals.no_simulation)(page);
  const review = page.getByRole("dialog");
  await review.getByText("The app could not check whether the issuer has frozen USDC.").waitFor();
  await page.getByRole("button", { name: "Confirm", disabled: false }).waitFor();
  await refusing(refusals.paused)(page);
  await page.getByRole("button", { name: "Confirm", disabled: true }).waitFor();
  await review.getByText("the issuer has frozen the USDC").waitFor();
  await sees(page, "To continue, accept the warning above.");
  await review.getByLabel("Continue anyway").check();
  await page.getByRole("button", { name: "Confirm", disabled: false }).waitFor();
});
