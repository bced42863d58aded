// New users on the two real chains of `scripts/start --engine marschaind`: one with nothing but USDC on another chain,
// and others with nothing but a phone. The tests are the chapters of one story.

import { type ChildProcess, spawn } from "node:child_process";
import { existsSync } from "node:fs";
import { mkdtemp, readFile, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import type { ChainInfo } from "@keplr-wallet/types";
import { TxBody } from "cosmjs-types/cosmos/tx/v1beta1/tx";
import { MsgTransfer } from "cosmjs-types/ibc/applications/transfer/v1/tx";
import { latestBlock, Mars, type NetworkFile, parseLink, parseUnits } from "mars-sdk";
import type { Page } from "playwright-core";
import { afterAll, afterEach, beforeAll, expect, test, vi } from "vitest";
import { chainInfo } from "../../src/wallet/chain-info";
import { pick, press, sees, sign, type } from "../act";
import { TEST_LIMIT, WAIT_LIMIT } from "../limits";
import { phoneStory } from "../phone";
import { call, repository, stop } from "../processes";
import { Stage } from "../stage";
import { openKeplr } from "./extension";

const PORT_OFFSET = "3300";
const PATIENTLY = { timeout: WAIT_LIMIT, interval: 500 };
const home = await mkdtemp(join(tmpdir(), "mars-two-chains-"));
const keplr = await openKeplr((await readFile(`${repository}scripts/tools/newcomer`, "utf8")).trim());

let chains: ChildProcess | undefined;
let stage: Stage<{ rpc: string; stop(): Promise<void> }>;
let mars: Mars;
let page: Page;

const env = {
  MARSD_HOME: join(home, "client"),
  MARSD_NETWORK: join(home, "client/network.json"),
  MARSD_KEYRING_BACKEND: "test",
};
const marsd = async (line: string) => (await call("marsd", line.split(" "), env)).trim();
const usdc = () => keplr.shows("orbit-local-1", "uusdc");
const usdm = () => keplr.shows("mars-local-1", "uusdm");
const passing = (time: number) =>
  vi.waitUntil(async () => (await latestBlock(mars.rpc)).time > time, PATIENTLY);

beforeAll(async () => {
  const ready = join(home, "ready");
  const args = [
    "--engine",
    "marschaind",
    "--home",
    home,
    "--ready-file",
    ready,
    "--port-offset",
    PORT_OFFSET,
  ];
  chains = spawn(`${repository}scripts/start`, args, { stdio: ["ignore", "ignore", "inherit"] });
  await vi.waitUntil(() => existsSync(ready) || chains?.exitCode !== null, {
    ...PATIENTLY,
    timeout: TEST_LIMIT,
  });
  const file: NetworkFile = JSON.parse(await readFile(ready, "utf8"));
  mars = new Mars(file);
  const [rpc = "", ...others] = [file, ...(file.mars.chains ?? [])].flatMap(({ apis }) =>
    apis.rpc.map(({ address }) => address),
  );
  stage = await Stage.of(
    { rpc, others, stop: async () => {} },
    `http://127.0.0.1:${8180 + Number(PORT_OFFSET)}`,
  );
  await marsd("keys add till");
  await marsd("tx payments open Cafe --till till --from staker --yes");
  page = await stage.open("/mint", { wallet: keplr.install, width: 360 });
});

afterEach(() => expect(stage.faults.splice(0)).toEqual([]));

afterAll(async () => {
  await stage?.end();
  await stop(chains);
  await rm(home, { recursive: true, force: true });
});

/** Signs once on a chain, and returns the network fee. `meanwhile` runs before the relayer sees the transfer. */
async function order(
  button: string | RegExp,
  chainId: string,
  meanwhile: () => Promise<unknown>,
): Promise<bigint> {
  // A new Hermes looks for waiting packets. One that was only paused can miss them while it catches up.
  await call("scripts/network", ["kill", "relayer", "--home", home]);
  try {
    await sign(page, button);
    const receipt = page.getByRole("status").filter({ hasText: "On its way" });
    const [, fee = ""] = /Fee paid\s*([\d.]+)/.exec(await receipt.innerText()) ?? [];
    expect(keplr.signatures.splice(0)).toEqual([`${chainId} direct`]);
    await meanwhile();
    return parseUnits(fee, 6);
  } finally {
    await call("scripts/network", ["start", "relayer", "--home", home]);
  }
}

async function reload(): Promise<void> {
  await page.reload();
  await sees(page, "On its way");
}

async function visit(path: string): Promise<void> {
  await page.goto(stage.url + path);
  await press(page, "Continue with Keplr");
}

/** Opens a new invoice for 4.50 USDM, to be paid with USDC on the other chain. Returns its expiry. */
async function openInvoice(id: string, validFor: string): Promise<number> {
  const link = await marsd(
    `invoice 4.5USDM --merchant 1 --id ${id} --till till --expires ${validFor} --quiet`,
  );
  await page.goto(`${stage.url}/pay?${id}${link.slice(link.indexOf("#"))}`);
  // For an account without fee coins, the app chooses that asset itself, which would close an open picker.
  if ((await usdm()) > 0n) await pick(page, "You pay", "USDC on Orbit Local");
  await press(page, "Continue with Keplr");
  return parseLink(link)?.invoice.expiry ?? 0;
}

test("pays an invoice without any account on the Mars chain", async () => {
  await sees(page, "Balance 100,000");
  const before = await usdc();
  await openInvoice("coffee", "10m");
  const fee = await order("Pay 4.50 USDM", "orbit-local-1", async () => {
    await reload();
    expect(await page.getByRole("button", { name: /^(Pay|Continue)/ }).count()).toBe(0);
  });
  await sees(page, "Paid 4.50 USDM");
  await sees(page, "by you");
  expect([await usdc(), await usdm()]).toEqual([before - 4_500_000n - fee, 0n]);
});

test("gets USDM, which Keplr shows", async () => {
  const before = await usdc();
  await visit("/mint");
  await type(page, "You pay", "1000");
  const fee = await order("Mint 1,000 USDM", "orbit-local-1", reload);
  await sees(page, "1,000 USDM arrived on Mars Local");
  await sees(page, (await keplr.provider.getKey("mars-local-1")).bech32Address);
  expect([await usdc(), await usdm()]).toEqual([before - 1_000_000_000n - fee, 1_000_000_000n]);
});

test("cashes out for no more than the exit fee and gas", async () => {
  const before = await usdc();
  await visit("/gateway");
  await press(page, "Sell USDM");
  await type(page, "You pay", "900");
  const fee = await order(/^(Cash out|Swap) 900 USDM$/, "mars-local-1", reload);
  await sees(page, /[\d.]+ USDC arrived on Orbit Local/);
  const exit = await mars.query(mars.network.query("treasury", { exit_window: {} }));
  expect((await usdc()) - before).toBeGreaterThanOrEqual(90_000n * BigInt(10_000 - exit.fee));
  expect(await usdm()).toBe(100_000_000n - fee);
});

test("keeps USDM on the other chain, and exits from there", async () => {
  await visit("/mint?pay=200USDC@orbit-local-1&get=USDM@orbit-local-1");
  await order("Mint 200 USDM", "orbit-local-1", async () => {});
  await sees(page, "200 USDM arrived on Orbit Local");
  const before = await usdc();
  await press(page, "Sell USDM");
  await type(page, "You pay", "200");
  await press(page, /^Cash out at the treasury/);
  const fee = await order("Cash out 200 USDM", "orbit-local-1", reload);
  await sees(page, "199.9 USDC arrived on Orbit Local");
  expect(await usdc()).toBe(before + 199_900_000n - fee);
});

/** Sends from the first page's USDC on the other chain to the new user, who stands in for an exchange. */
async function sendToExchange(phone: Page): Promise<void> {
  const before = await usdc();
  const exchange = (await keplr.provider.getKey("orbit-local-1")).bech32Address;
  await phone.goto(stage.namedUrl);
  await phone.getByRole("link", { name: /^USDC on Orbit Local/ }).click();
  await type(phone, "To an address on Orbit Local", exchange);
  await type(phone, "You send", "7");
  await type(phone, "Memo (optional, public)", "104729");
  await sign(phone, "Send 7 USDC");
  await sees(phone, "You sent 7 USDC");
  await expect.poll(usdc).toBe(before + 7_000_000n);
  // The list of recipients takes the memo from the signed bytes in that chain's index.
  await press(phone, "Clear");
  await sees(phone, "Memo: 104729");
}

test.each(["en-US", "es-MX", "zh-CN"])(
  "a phone pays a till, and its phrase opens Keplr and marsd: %s",
  async (locale) => {
    await marsd("tx treasury mint 130USDC --from minter --yes");
    const { page: phone, address, phrase } = await phoneStory(stage, locale);
    const { provider } = await openKeplr(phrase);
    await provider.experimentalSuggestChain(chainInfo(mars.network) as ChainInfo);
    expect((await provider.getKey("mars-local-1")).bech32Address).toBe(address);
    const recover = `echo ${phrase} | marsd keys add phone-${locale.slice(0, 2)} --recover`;
    expect(await call("sh", ["-c", recover], env)).toContain(address);

    if (locale === "en-US") {
      await phone.goto(`${stage.namedUrl}/mint?pay=50USDM&get=USDC@orbit-local-1`);
      await sign(phone, /^(Cash out|Swap) 50 USDM$/);
      await sees(phone, /[\d.]+ USDC arrived on Orbit Local/);
      await phone.goto(`${stage.namedUrl}/mint?pay=20USDC@orbit-local-1&get=USDM`);
      await sign(phone, "Mint 20 USDM");
      await sees(phone, "20 USDM arrived on Mars Local");
      await sendToExchange(phone);
    }
    await phone.close();
  },
);

/** Places an order that `spoil` makes fail. It must cost nothing but its network fee. */
async function isRefunded(button: string, spoil: () => Promise<unknown>, receipt: string): Promise<void> {
  const [there, here] = [await usdc(), await usdm()];
  const fee = await order(button, "orbit-local-1", spoil);
  await sees(page, `Refunded ${receipt} went back to Orbit Local.`);
  expect([await usdc(), await usdm()]).toEqual([there - fee, here]);
}

test("a timeout loses nothing", async () => {
  // Real chains cannot skip the app's 40 minutes, so this one transfer is given 30 seconds before Keplr signs it.
  const signDirect = keplr.provider.signDirect.bind(keplr.provider);
  let timeout = 0;
  vi.spyOn(keplr.provider, "signDirect").mockImplementationOnce(
    async (chainId, signer, document, options) => {
      timeout = (await mars.now()) + 30;
      const body = TxBody.decode(document.bodyBytes ?? new Uint8Array());
      for (const message of body.messages) {
        const timeoutTimestamp = BigInt(timeout) * 1_000_000_000n;
        message.value = MsgTransfer.encode({
          ...MsgTransfer.decode(message.value),
          timeoutTimestamp,
        }).finish();
      }
      return signDirect(chainId, signer, { ...document, bodyBytes: TxBody.encode(body).finish() }, options);
    },
  );
  await visit("/gateway?pay=30");
  await isRefunded("Mint 30 USDM", () => passing(timeout), "No relayer delivered it in time. 30 USDC");
});

test("an invoice that expires on the way loses nothing", async () => {
  const expiry = await openInvoice("late", "90s");
  const expire = async () => {
    // By now the buyer holds USDM, which the page would offer to pay with.
    await reload();
    await page.getByText("You pay").waitFor({ state: "detached" });
    await sees(page, "Valid for");
    await passing(expiry);
  };
  await isRefunded("Pay 4.50 USDM", expire, "The order or its invoice had expired. 4.5 USDC");
});

test("a pause that begins on the way loses nothing", async () => {
  await visit("/gateway?pay=40");
  const pause = () => marsd("tx treasury pause mint --from guardian --yes");
  await isRefunded("Mint 40 USDM", pause, "This is paused. 40 USDC");
});
