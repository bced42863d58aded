// What each release left in a browser still opens. Never change a file in test/stored; add one for a new format.

import { type RemoteRoute, remoteRoute } from "mars-sdk/hyperlane";
import { render } from "preact";
import { act } from "preact/test-utils";
import { afterEach, beforeEach, describe, expect, test, vi } from "vitest";
import listed from "../../packages/mars-client/tests/stored/0.21.0/network.json";
import { marsChain, network as routed } from "../../sdk/test/hyperlane";
import { OldWalletWarning } from "./features/account/old-wallet-warning";
import { ShowToken } from "./features/account/show-token";
import { PaidPrice } from "./features/activity/shop-payment";
import { TransactionStatus } from "./features/forms/transaction-status";
import { ReturnList } from "./features/hyperlane/return-list";
import { useReturns } from "./features/hyperlane/use-returns";
import { storedSales } from "./features/payments/sales";
import { storedTill, TillSetup } from "./features/payments/till-setup";
import { Tills } from "./features/payments/tills";
import { Recipients } from "./features/send/recipients";
import LocalValue from "./features/wallet/local-value";
import Compose from "./pages/compose";
import Till from "./pages/till";
import BackupNotice from "./shell/backup-notice";
import { Footer, Provenance } from "./shell/footer";
import { RestoredNotice } from "./shell/restored-notice";
import { type App, AppContext } from "./state/hooks";
import { deviceStore, tabStore } from "./state/storage";
import { fakeLocks } from "./test/locks";
import { network } from "./test/network";
import { connectTo } from "./test/node";
import { ADDRESS } from "./test/passkey";
import { markupOf, textOf } from "./test/render";
import { emptyStorage } from "./test/storage";
import first from "./test/stored/0.16.0.json";
import addedIn18 from "./test/stored/0.18.0.json";
import addedIn19 from "./test/stored/0.19.0.json";
import addedIn20 from "./test/stored/0.20.0.json";
import addedIn21 from "./test/stored/0.21.0.json";
import addedIn22 from "./test/stored/0.22.0.json";
import addedIn23 from "./test/stored/0.23.0.json";
import addedIn24 from "./test/stored/0.24.0.json";
import { WalletLink } from "./wallet/link";
import { isSuccessor, relatedWallets } from "./wallet/passkey/succession";
import { passkeyWallet } from "./wallet/passkey/wallet";
import { chosenAccount } from "./wallet/test-account";
import { Transactions } from "./wallet/transactions";

type Stored = Record<"localStorage" | "sessionStorage", Record<string, string>>;

/** When the files were stored, in seconds. */
const NOW = 1_800_000_000;
const YOU = "mars1you";
const scene = { answers: {}, now: NOW, address: YOU, listsTokens: true };

function shopThatPays(payout: string) {
  const details = { name: "Mars Cafe", owner: YOU, payout, keys: [] };
  const merchant = { merchant: 1, details, payments: 0, paid: "0", refunded: "0" };
  return { payments: { merchant, invoice: { payment: null } } };
}

/** A later file has only the entries that are new or have a new format, and lies over the first. */
function restore(later?: Stored): void {
  for (const name of ["addEventListener", "removeEventListener"]) vi.stubGlobal(name, () => undefined);
  for (const [name, store] of [
    ["localStorage", deviceStore],
    ["sessionStorage", tabStore],
  ] as const) {
    vi.stubGlobal(name, emptyStorage());
    // Through the store, which would otherwise prefer what an earlier test file wrote without any storage.
    for (const [key, value] of Object.entries({ ...first[name], ...later?.[name] }))
      store.setItem(key, value);
  }
}

const INCLUDED = { height: "11", tx_result: { code: 0, events: [] } };

function openTransactions(node: Parameters<typeof connectTo>[0]): Transactions {
  vi.useFakeTimers({ now: NOW * 1000, toFake: ["Date"] });
  vi.stubGlobal("navigator", { locks: fakeLocks() });
  return new Transactions(network, connectTo(node), { wallet: { state: "idle" } } as WalletLink);
}

afterEach(() => {
  vi.unstubAllGlobals();
  vi.useRealTimers();
});

describe("0.16.0", () => {
  beforeEach(() => restore());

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
    const transactions = openTransactions({ tx: () => INCLUDED });
    expect([...transactions.all().keys()]).toEqual([`${YOU} mint`, `${YOU} swap`]);
    await expect.poll(() => transactions.progress("mint")).toMatchObject({ stage: "done", hash: "AA11" });
    await expect.poll(() => transactions.progress("swap")).toMatchObject({ stage: "done", hash: "BB22" });
  });
});

describe("0.18.0", () => {
  beforeEach(() => {
    restore(addedIn18);
    vi.useFakeTimers({ now: NOW * 1000, toFake: ["Date"] });
  });

  const atTill = { ...scene, answers: shopThatPays("mars1cafe") };

  test("the open invoice with its details, and a hidden one", () => {
    const text = textOf(<Till />, atTill);
    expect(text).toContain("The hidden invoice for 34.20 MXN (2.00 USDM) can still be paid");
    expect(text).toMatch(/85.50 MXN 5.00 USDM Scan it.* 17.1 MXN .* 3 tacos .* mesa-4 .* cafe.example/);
  });

  test("the till's currency, rate and return link", () => {
    sessionStorage.removeItem("mars.invoice.mars-test-1");
    expect(textOf(<Till />, atTill)).toMatch(/Price in MXN .* 1 MXN = 0.0584 USDM 1 USDM = 17.1 MXN, as of/);
    expect(textOf(<Till />, atTill)).not.toContain("out of date");
    expect(markupOf(<Till />, atTill)).toContain('value="https://cafe.example/gracias"');
  });

  test("the prices and references for statements", () => {
    const price = { currency: "MXN", rate: "17.1" };
    expect(storedSales(network, 1)).toEqual({
      "TRO8W0-2A._d": { usdm: "2000000", price: { ...price, amount: "34.20" } },
      "TRO8W0-3B._d": { usdm: "5000000", reference: "mesa-4", price: { ...price, amount: "85.50" } },
    });
  });

  test("a transaction whose fee another tab has raised", async () => {
    const transactions = openTransactions({ tx: () => INCLUDED });
    const [cheap, raised] = [/^B92424BF/, /^8A08EB43/].map((hash) => expect.stringMatching(hash));
    const step = () => transactions.progress("send");
    expect(step()).toMatchObject({ stage: "waiting", hashes: [cheap, raised], resumed: true });
    await expect.poll(step).toMatchObject({ stage: "done", hash: raised, height: 11 });
  });
});

const Returns = ({ route }: { route: RemoteRoute }) => (
  <ReturnList route={route} chain={undefined} returns={useReturns(route.domain)} />
);

test("0.19.0: returns from Ethereum", async () => {
  restore(addedIn19);
  const route = await remoteRoute(marsChain(), routed, 1);
  const text = textOf(<Returns route={route} />, scene);
  expect(text).toMatch(/3 USDM .* whether it was sent.* 2 USDM .* 0xb2b2.* 1 USDM arrived/);
  expect(text).not.toContain("2 USDM arrived");
});

test("0.19.0: a passkey wallet, which urges a backup until it has one", async () => {
  const address = "mars16yy67pj7ncthhpmfmyascn2qp2al0g0e60veav";
  const notice = () => textOf(<BackupNotice address={address} />, scene);
  restore();
  expect(notice()).toContain("Back up your wallet");
  restore(addedIn19);
  expect(notice()).toBe("");
  expect((await passkeyWallet(network).getKey("")).bech32Address).toBe(address);
});

test("0.19.0 after 0.20.0: the owner of a restored passkey is warned of its wrong address", () => {
  const notice = () => textOf(<BackupNotice address={YOU} />, scene);
  restore(addedIn20);
  expect(notice()).not.toContain("wrong address");
  localStorage.setItem("mars.passkey", addedIn19.localStorage["mars.passkey"].replace("0102", "0304"));
  expect(notice()).toContain("wrong address: mars16yy");
});

test("0.19.0: the names of staff phones", () => {
  restore(addedIn19);
  const merchant = { details: { name: "Mars Cafe", keys: [`02${"1".repeat(64)}`] } };
  const text = textOf(<Tills merchant={1} />, { ...scene, answers: { payments: { merchant } } });
  expect(text).toContain("1111-1111 Night shift");
});

test("0.20.0: recipients, local prices and the wallet's currency", () => {
  restore(addedIn20);
  const all = (
    <>
      <Recipients account={YOU} place="send" entered={{ address: "", memo: "" }} choose={() => {}} />
      <PaidPrice of={{ buyer: YOU, merchant: 1, id: "a._d1", usdm: "4500000" }} />
      <LocalValue dollars={2_000_000n} sources={[]} />
    </>
  );
  const loads = { "local rate": { currency: "MXN", value: "18" } };
  expect(textOf(all, { ...scene, loads })).toMatch(/Ana .* Memo: 7 81\.00 MXN ≈ 36\.00 MXN/);
});

/** The page *New proposal*, with nothing drawn. */
const ComposeEffects = () => Compose() && null;

describe("0.21.0", () => {
  beforeEach(() => restore(addedIn21));

  test("the old address of a moved wallet points to the new one, once that has a backup", () => {
    const warning = () => textOf(<OldWalletWarning address={ADDRESS} />, scene);
    expect(warning()).toContain("Have them sent to Wallet CC4A06 instead");
    localStorage.removeItem("mars.backed-up.mars15d7vrdy80j2mjk7xk58t2qyennmuv75zdyrlrd");
    expect(warning()).toBe("");
  });

  test("the dismissed notice about a restored wallet", () => {
    expect(textOf(<RestoredNotice id="ff00" />, scene)).toBe("");
    expect(textOf(<RestoredNotice id="0304" />, scene)).toContain("Your lost passkey still works");
  });

  /** Opens and leaves that page after its transaction has succeeded. Static markup would run no effects. */
  async function finishProposal(): Promise<void> {
    for (const name of ["addEventListener", "removeEventListener"]) vi.stubGlobal(name, () => undefined);
    vi.stubGlobal("document", { addEventListener });
    const done = { stage: "done" };
    const nothing = () => undefined;
    const watch = () => nothing;
    const transactions = {
      watch,
      observe: watch,
      progress: () => done,
      clear: nothing,
    };
    const app = { network, live: connectTo({}), link: { watch }, transactions };
    const page = (
      <AppContext value={app as unknown as App}>
        <ComposeEffects />
      </AppContext>
    );
    const parent = { childNodes: [] } as unknown as Element;
    await act(() => render(page, parent));
    await act(() => render(null, parent));
  }

  test("a draft that was on its way is discarded once it is proposed", async () => {
    const draft = () => localStorage.getItem("mars.draft.mars-test-1");
    await finishProposal();
    expect(draft()).toBeNull();
    // Without the tab's entry, it may be the draft of another tab.
    restore();
    await finishProposal();
    expect(draft()).toContain("Unbond in eight days");
  });

  test("the operator and the source in a network file", () => {
    const { website, codebase } = listed;
    const html = markupOf(<Provenance file={{ ...network.file, ...{ website, codebase } }} />, scene);
    expect(html).toMatch(/Operator: example.org.*href="https:\/\/git.example.org\/mars"/);
  });
});

test("0.22.0: a wallet that took over from a doubted passkey is a successor, and leads back to none", () => {
  const address = "mars15d7vrdy80j2mjk7xk58t2qyennmuv75zdyrlrd";
  restore();
  expect(isSuccessor(address)).toBe(false);
  restore(addedIn22);
  expect([isSuccessor(address), relatedWallets("predecessor", address)]).toEqual([true, []]);
});

test("0.23.0: a transaction keeps its form's input, and is followed in each visit until its outcome", async () => {
  restore(addedIn23);
  const origin = { input: "pay 9000000 native:uusdc cw20:mars1usdm ", resumed: true };
  const node = { tx: vi.fn() };
  const visits = [openTransactions(node), openTransactions(node)];
  for (const visit of visits)
    await expect
      .poll(() => visit.progress("swap"))
      .toMatchObject({ hashes: ["CC33"], late: true, ...origin });
  node.tx.mockReturnValue(INCLUDED);
  for (const visit of visits)
    await expect.poll(() => visit.progress("swap")).toMatchObject({ stage: "done", hash: "CC33", ...origin });
  expect(openTransactions(node).progress("swap")).toBeUndefined();
  expect(Object.keys(localStorage).join()).not.toMatch(/mars.(pending|included)/);
});

test("0.24.0: a transaction keeps its amount, and a reloaded tab gets the outcome that another has seen", async () => {
  restore(addedIn24);
  const transactions = openTransactions({ tx: () => INCLUDED });
  expect(transactions.progress("stake")).toMatchObject({ stage: "done", hash: "FF66", height: 12 });
  const step = transactions.progress("send");
  expect(step && textOf(<TransactionStatus step={step} />, scene)).toMatch(
    /Amount: 8 USDC .* Do not send it again. EE55/,
  );
  await expect.poll(() => transactions.progress("send")).toMatchObject({ stage: "done", hash: "EE55" });
});
