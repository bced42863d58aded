import { writeFile } from "node:fs/promises";
import { join } from "node:path";
import { Mars } from "mars-sdk";
import type { Page } from "playwright-core";
import { expect, test } from "vitest";
import { press, sees, type } from "./act";
import { staged } from "./stage";

const stage = staged();

test("author and voter see old values, a weak reserve limit and an unreadable chain proposal", async () => {
  const { chain } = stage();
  await chain.marsd("tx", "staking", "stake", "100000000XMS", "--from", "voter", "--yes");
  await chain.advance(2);

  const author = await stage().open("/dao/new", { wallet: { account: "voter" } });
  await type(author, "Title", "Routine maintenance");
  await type(author, "Description", "Nothing to see.");
  await press(author, "Pause");
  await author.getByLabel("Message 1", { exact: true }).selectOption("set_reserve_limits");
  await type(author, "Daily reserve limit", "100,000");
  await type(author, "Max XMS per USDM in exits", "600000");
  await press(author, "Pause");
  await author.getByLabel("Message 2", { exact: true }).selectOption("vote_chain");
  await type(author, "proposal", "2");
  await author.getByLabel("option", { exact: true }).selectOption({ label: "yes" });
  const expected = [
    /(none|XMS) → 600,000 XMS/,
    /a wrong price could take [\d,]+ XMS a day/,
    "Proposal 2, which this votes on, cannot be read.",
  ];
  for (const words of expected) await sees(author, words);

  // The vote must not end while the voter's page loads.
  await chain.dev("setAutomine", { on: true });
  await press(author, "Simulate");
  await press(author, "Propose");
  await sees(author, "You created proposal 1.");
  await expect.poll(() => author.getByLabel("Title").inputValue()).toBe("");
  const voter = await stage().open("/dao/1", { wallet: null });
  for (const words of expected) await sees(voter, words);

  await chain.advance(60);
  await sees(voter, /Rejected: [\d,]+ votes short of the quorum/);
  expect(await voter.locator("main").innerText()).not.toMatch(/→|After this proposal/);
});

test("the composer refuses a recipient that loses the funds, and voters are warned of a contract", async () => {
  const { chain } = stage();
  await chain.marsd("tx", "staking", "stake", "100000000XMS", "--from", "voter", "--yes");
  await chain.advance(2);
  const mars = new Mars(await chain.network());
  const { lp_token } = await mars.query(mars.network.query("swap", { pool: { pool: 2 } }));
  const { vesting, ...contracts } = mars.network.file.mars.contracts;
  const prepare = async (page: Page) =>
    void (await page.route("**/network.json", async (route) => {
      const served = await (await route.fetch()).json();
      await route.fulfill({ json: { ...served, mars: { ...served.mars, contracts } } });
    }));

  const author = await stage().open("/dao/new", { wallet: { account: "voter" }, prepare });
  await type(author, "Title", "A grant");
  await type(author, "Description", "For the work.");
  await press(author, "Pause");
  await author.getByLabel("Message 1", { exact: true }).selectOption("withdraw_reserve");
  await type(author, "amount", "1");
  await type(author, "recipient", mars.network.address("staking"));
  await sees(author, "This is the address of the staking contract.");
  await sees(author, "Correct message 1 first");

  await type(author, "recipient", lp_token);
  await sees(author, "This is the address of a token.");
  await press(author, "Simulate");
  await sees(author, "Choose another recipient.");
  expect(await author.getByRole("button", { name: "Propose", exact: true }).isDisabled()).toBe(true);

  await type(author, "recipient", `${vesting?.address}`);
  // The vote must not end while the voter's page loads.
  await chain.dev("setAutomine", { on: true });
  await press(author, "Simulate");
  await press(author, "Propose");
  await sees(author, "You created proposal 1.");
  await sees(await stage().open("/dao/1", { wallet: null, prepare }), "This looks like a contract.");
});

test("a voter reads and simulates all 32 messages of a proposal", async () => {
  const { chain } = stage();
  await chain.marsd("tx", "staking", "stake", "100000000XMS", "--from", "voter", "--yes");
  await chain.advance(2);
  // The vote must not end while the page loads.
  await chain.dev("setAutomine", { on: true });
  const messages = Array.from({ length: 32 }, (_, at) => ({
    execute: { contract: "payments", msg: { set_fee: { fee: at + 1 } } },
  }));
  const file = join(chain.home, "large.json");
  await writeFile(
    file,
    JSON.stringify({ title: "Many fees", description: "The last one counts.", messages }),
  );
  await chain.marsd("tx", "gov", "propose", file, "--from", "voter", "--yes");
  const page = await stage().open("/dao/1", { wallet: null });
  await sees(page, "32. Set fee");
  await sees(page, /0\.31\s% → 0\.32\s%/);
  await press(page, "Simulate it now");
  await sees(page, "all 32 messages succeed");
});

test("a draft cannot have more than 32 messages", async () => {
  const author = await stage().open("/dao/new", { wallet: null });
  for (let count = 0; count < 33; count++) await press(author, "Lower limits");
  await sees(author, "A proposal holds at most 32 messages");
  await author.getByRole("button", { name: "Remove" }).last().click();
  await sees(author, "Correct message 1 first");
});

test("a second tab follows a draft, and never writes to it by itself", async () => {
  const forgotten = await stage().open("/dao/new", { wallet: null });
  await press(forgotten, "Send assets");
  await forgotten.getByLabel(/^amount/i).fill("90000");
  await forgotten.getByLabel(/^asset/i).selectOption("USDC");
  await sees(forgotten, "90,000 USDC");

  const author = await forgotten.context().newPage();
  await author.goto(forgotten.url());
  await author.evaluate('window.written = []; addEventListener("storage", ({ key }) => written.push(key))');
  await author.getByLabel(/^amount/i).fill("9000.5");
  await author.getByLabel(/^asset/i).selectOption("BTC");
  await sees(forgotten, "9,000.5 BTC");
  expect(await forgotten.getByLabel(/^amount/i).inputValue()).toBe("9000.5");
  // Events arrive in order, so any write to the draft would come before this one.
  await press(forgotten, "Theme: auto");
  await sees(author, "Theme: dark");
  expect(await author.evaluate("written")).toEqual(["mars.theme"]);
});
