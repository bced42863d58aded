// What each release left in a browser still opens. Never change a file in test/stored; add one for a new format.

import { afterEach, beforeEach, describe, expect, test, vi } from "vitest";
import { ShowToken } from "./features/account/show-token";
import { storedTill, TillSetup } from "./features/payments/till-setup";
import Compose from "./pages/compose";
import Till from "./pages/till";
import { Footer } from "./shell/footer";
import { network } from "./test/network";
import { connectTo } from "./test/node";
import { textOf } from "./test/render";
import { WalletLink } from "./wallet/link";
import { chosenAccount } from "./wallet/test-account";
import { Transactions } from "./wallet/transactions";

type Stored = Record<"localStorage" | "sessionStorage", Record<string, string>>;
const releases = import.meta.glob<Stored>("./test/stored/*.json", { eager: true, import: "default" });

/** When the files were stored, in seconds. */
const NOW = 1_800_000_000;
const YOU = "mars1you";
const scene = { answers: {}, now: NOW, address: YOU, listsTokens: true };

function storageOf(stored: Record<string, string>) {
  const items = new Map(Object.entries(stored));
  return {
    getItem: (name: string) => items.get(name) ?? null,
    setItem: (name: string, value: string) => items.set(name, value),
    removeItem: (name: string) => items.delete(name),
  };
}

function shopThatPays(payout: string) {
  const details = { name: "Mars Cafe", owner: YOU, payout, keys: [] };
  const merchant = { merchant: 1, details, payments: 0, paid: "0", refunded: "0" };
  return { payments: { merchant, invoice: { payment: null } } };
}

describe.each(Object.entries(releases))("%s", (_, stored) => {
  beforeEach(() => {
    vi.stubGlobal("localStorage", storageOf(stored.localStorage));
    vi.stubGlobal("sessionStorage", storageOf(stored.sessionStorage));
  });

  afterEach(() => {
    vi.unstubAllGlobals();
    vi.useRealTimers();
  });

  const inBrowser = () => vi.stubGlobal("window", { keplr: {}, addEventListener: () => undefined });

  test("the theme, the test account and the tokens that a wallet shows", () => {
    expect(textOf(<Footer pages={[]} />, scene)).toContain("Theme: dark");
    expect(chosenAccount()).toBe("trader");
    expect(textOf(<ShowToken token="mars1usdm" name="USDM" />, scene)).toBe("");
    expect(textOf(<ShowToken token="mars1xms" name="XMS" />, scene)).toContain("Show XMS in Keplr");
  });

  test("the language", async () => {
    inBrowser();
    vi.stubGlobal("navigator", { languages: ["en"] });
    // The module reads it once, so this loads another instance.
    const fresh = "./i18n/language.ts?stored";
    expect((await import(/* @vite-ignore */ fresh)).language).toBe("es");
  });

  test("the wallet and its account", () => {
    inBrowser();
    const link = new WalletLink(network);
    link.restore();
    expect(link.wallet).toEqual({
      state: "connected",
      account: { name: "Ada", address: YOU, wallet: "Keplr" },
    });
  });

  test("the till, with its key, its shop and its open invoice", () => {
    expect(storedTill()?.key).toBe("11".repeat(32));
    const text = textOf(<Till />, { ...scene, answers: shopThatPays("mars1cafe") });
    expect(text).toContain("12.50 USDM Scan it with a phone");
    expect(textOf(<Till />, { ...scene, answers: shopThatPays("mars1stranger") })).toContain(
      "Its payout address was mars1cafe",
    );
  });

  test("the key of a device that is being set up as a till", () => {
    const setItem = vi.spyOn(localStorage, "setItem");
    textOf(<TillSetup done={() => undefined} />, scene);
    expect(setItem.mock.calls.map(([, key]) => key)).toEqual(["11".repeat(32)]);
  });

  test("the draft of a proposal", () => {
    const text = textOf(<Compose />, scene);
    expect(text).toContain("A day **more**.");
    expect(text).toMatch(/Unbonding .* 8 days/);
  });

  test("the transactions that were on their way", async () => {
    vi.useFakeTimers({ now: NOW * 1000, toFake: ["Date"] });
    const live = connectTo({ tx: () => ({ height: "11", tx_result: { code: 0, events: [] } }) });
    const transactions = new Transactions(network, live, {} as WalletLink);
    const finished = new Promise<void>((resolve) =>
      transactions.watch(() => {
        if ([...transactions.all().values()].every(({ stage }) => stage !== "waiting")) resolve();
      }),
    );
    expect([...transactions.all().keys()]).toEqual(["mint", "swap"]);
    await finished;
    expect(transactions.progress("mint")).toMatchObject({ stage: "done", hash: "AA11", height: 11 });
    expect(transactions.progress("swap")).toMatchObject({ stage: "done", hash: "BB22", height: 11 });
  });
});
