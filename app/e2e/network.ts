// Transfers between the two chains of scripts/network, which run already. Run by `tests/network`.

import { readFile } from "node:fs/promises";
import { dirname } from "node:path";
import type { NetworkFile } from "mars-sdk";

import type { Page } from "playwright-core";
import { expect, test } from "vitest";
import { pick, press, sees, sign, type } from "./act";
import { start } from "./processes";
import { Stage } from "./stage";

/** Sends an amount from the open page, and waits until it has arrived. */
async function send(page: Page, amount: string, asset: string, to: string): Promise<void> {
  await type(page, "You send", amount, asset);
  await sign(page, `Send ${amount} ${asset}`);
  await arrival(page, `${amount} ${asset}`, to);
}

async function arrival(page: Page, amount: string, to: string): Promise<void> {
  const sent = page
    .getByRole("listitem")
    .filter({ hasText: `${amount} to` })
    .first();
  await sent.getByText(`${amount} arrived on ${to}`).waitFor();
}

const file = process.env.MARS_NETWORK ?? expect.unreachable("MARS_NETWORK is not set");
const network = JSON.parse(await readFile(file, "utf8")) as NetworkFile;

/** Runs a story in a browser, with an app of the network. */
const onStage = (path: string, account: string, story: (page: Page) => Promise<void>) => async () => {
  const nodes = [network, ...(network.mars.chains ?? [])].map(({ apis }) => apis.rpc[0]?.address ?? "");
  const env = { MARSD_HOME: dirname(file), MARSD_NETWORK: file };
  const [app, { app: url }] = await start<{ app: string }>(["app", "--port", "0"], env);
  const [rpc = "", ...others] = nodes;
  const stage = await Stage.of({ rpc, others, stop: async () => {} }, url, app);
  try {
    await story(await stage.open(path, { wallet: { account } }));
    expect(stage.faults).toEqual([]);
  } finally {
    await stage.end();
  }
};

test(
  "tokens and coins are sent to another chain and brought back",
  onStage("/transfer", "trader", async (page) => {
    await sees(page, "Send to Orbit Local");
    for (const asset of ["USDM", "XMS", "USDC"]) await send(page, "7", asset, "Orbit Local");
    await press(page, "Deposit");
    await sees(page, "Deposit from Orbit Local");
    for (const asset of ["USDM", "XMS"]) await send(page, "7", asset, "Mars Local");
  }),
);

test(
  "the gateway mints and sells for an account on another chain",
  onStage("/gateway", "staker", async (page) => {
    await pick(page, "You get", "USDM on Orbit Local");
    await type(page, "You pay", "37");
    await sign(page, "Mint 37 USDM");
    await sees(page, "37 USDM arrived on Orbit Local");
    await page.getByText("Balance 37", { exact: true }).waitFor();
    await press(page, "Sell USDM");
    await type(page, "You pay", "37");
    await press(page, /^Swap in the pools/);
    await sign(page, "Swap 37 USDM");
    await sees(page, /3[67]\.\d+ USDC arrived on Orbit Local/);
  }),
);
