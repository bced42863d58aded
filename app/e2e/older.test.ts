// The app on the stored chains of earlier releases: the first and the last that are too old for it, and the oldest that
// it supports.

import { writeFile } from "node:fs/promises";
import { join } from "node:path";
import { decodeTxRaw } from "@cosmjs/proto-signing";
import { MsgExecuteContract } from "cosmjs-types/cosmwasm/wasm/v1/tx";
import { allProposals, Mars } from "mars-sdk";
import { fromBase64, toText } from "mars-sdk/wire";
import type { Page } from "playwright-core";
import { afterAll, afterEach, beforeAll, describe, expect, test } from "vitest";
import { press, sees, sign, type } from "./act";
import { Chain } from "./chain";
import { start } from "./processes";
import { Stage } from "./stage";

const EXIT = "/swap?way=exit&pay=1000USDM&get=USDC";

/** The last contract message of the next transaction that a page broadcasts. */
async function nextMessage(page: Page): Promise<{ send: { msg: string } }> {
  const request = await page.waitForRequest((each) => each.postData()?.includes("broadcast_tx") ?? false);
  const { messages } = decodeTxRaw(fromBase64(request.postDataJSON().params.tx)).body;
  return JSON.parse(toText(MsgExecuteContract.decode(messages.at(-1)?.value ?? expect.unreachable()).msg));
}

describe.each(["0.15.0", "0.22.0"])("on the contracts of %s", (release) => {
  let stage: Stage;
  let mars: Mars;
  let snapshot: object;
  const marsd = (line: string) => stage.chain.marsd(...line.split(" "));
  const held = async (symbol: string) =>
    (await mars.balance(await stage.chain.addressOf("minter"), symbol)).amount;

  beforeAll(async () => {
    const chain = await Chain.ofRelease(release);
    const [app, { app: url }] = await start<{ app: string }>(["app", "--port", "0"], chain.env);
    stage = await Stage.of(chain, url, app);
    mars = new Mars(await chain.network());
    await chain.feed();
    snapshot = await chain.dev("snapshot");
  });
  afterEach(async () => {
    await stage.closePages();
    await stage.chain.dev("revert", snapshot);
    snapshot = await stage.chain.dev("snapshot");
    expect(stage.faults.splice(0)).toEqual([]);
  });
  afterAll(() => stage?.end());

  test("one notice replaces the guarantees, and leads to the upgrade and to the exit", async () => {
    const page = await stage.open("/overview");
    await sees(page, "This network runs older contracts");
    await sees(page, /^1 USDM cashes out for/);
    const text = await page.locator("main").innerText();
    expect(text.match(/older contracts/g)).toHaveLength(1);
    expect(text).not.toMatch(/The guarantees|at any time|cannot be paused|could not be checked/);
    await page.getByRole("link", { name: "upgrades them" }).click();
    await page.locator("#upgrade-the-contracts").waitFor();

    await page.getByRole("link", { name: "exit", exact: true }).first().click();
    await type(page, "You pay", "100");
    await sees(page, "Cash out 100 USDM");
    expect(await page.locator("main").innerText()).not.toContain("cannot pause");
  });

  test("an exit signs the minimums that it shows, and the treasury enforces them", async () => {
    const [page, before] = [await stage.open(EXIT), await held("USDC")];
    await press(page, "Cash out 1,000 USDM");
    const review = await page.getByRole("dialog").innerText();
    const shown = /Minimum received.*?([\d,.]+ USDC)/s.exec(review)?.[1] ?? expect.unreachable(review);
    const least = mars.network.amount(shown.replaceAll(",", "")).amount;
    const [{ send }] = await Promise.all([nextMessage(page), press(page, "Confirm")]);
    await sees(page, /You cashed out 1,000 USDM for/);
    expect(least).toBeGreaterThan(0n);
    expect((await held("USDC")) - before).toBeGreaterThanOrEqual(least);

    expect(JSON.parse(atob(send.msg)).claim_basket.basket.min_out).toContainEqual({
      asset: mars.network.asset("USDC").id,
      least: `${least}`,
    });

    // With 1% less USDM, the same terms meet a payout that has fallen by more than the tolerance.
    const short = JSON.stringify({ send: { ...send, amount: "990000000" } });
    await expect(marsd(`tx wasm execute usdm ${short} --from minter --yes`)).rejects.toThrow("[min_out]");
  });

  test("an exit at a loss needs consent", async () => {
    // The oracle of 0.15.0 accepts such a fall only once its last price is ten minutes old.
    await stage.chain.dev("increaseTime", { seconds: 601 });
    await marsd("tx oracle feed USDC=0.8 --from feeder1 --from feeder2 --from feeder3 --yes");
    const page = await stage.open(EXIT);
    await sees(page, /You lose [\d.]+\s% at the oracle's prices/);
    expect(await page.getByRole("button", { name: "Cash out 1,000 USDM" }).isDisabled()).toBe(true);
    await page.getByRole("checkbox").check();
    await sign(page, "Cash out 1,000 USDM");
    await sees(page, /You cashed out 1,000 USDM for/);
  });

  test("an exit needs no current price", async () => {
    await stage.chain.dev("increaseTime", { seconds: 86_400 });
    await stage.chain.dev("mine", { blocks: 1 });
    const page = await stage.open(EXIT);
    await sees(page, /is not current, so the dollar values shown may be wrong/);
    await sign(page, "Cash out 1,000 USDM");
    await sees(page, /You cashed out 1,000 USDM for/);
  });

  test("a staker votes", async () => {
    const file = join(stage.chain.home, "proposal.toml");
    await writeFile(file, await marsd("tx gov template text"));
    await marsd(`tx gov propose ${file} --from voter --yes`);
    await stage.chain.advance(0);
    const [{ proposal } = expect.unreachable()] = (await mars.query(allProposals(mars.network))).proposals;
    const page = await stage.open(`/dao/${proposal}`, { wallet: { account: "voter" } });
    await sign(page, "For");
    await sees(page, /You voted for with [\d,]+ XMS/);
    const { tally } = await mars.query(mars.network.query("governance", { proposal: { proposal } }));
    expect(BigInt(tally.votes_for)).toBeGreaterThan(0n);
  });
});

describe("on the contracts of 0.23.0", () => {
  let stage: Stage;
  beforeAll(async () => {
    const chain = await Chain.ofRelease("0.23.0");
    const [app, { app: url }] = await start<{ app: string }>(["app", "--port", "0"], chain.env);
    stage = await Stage.of(chain, url, app);
    await chain.feed();
  });
  afterEach(() => expect(stage.faults.splice(0)).toEqual([]));
  afterAll(() => stage?.end());

  test("the guarantees are shown without a notice, and a mint works", async () => {
    const overview = await stage.open("/overview");
    await sees(overview, "The guarantees");
    const page = await stage.open("/mint?pay=100USDC");
    await sign(page, /^Mint [\d.,]+ USDM/);
    await sees(page, /You minted/);
    // By now, the first page has long had the contracts' versions.
    expect(await overview.locator("main").innerText()).not.toContain("older contracts");
  });
});
