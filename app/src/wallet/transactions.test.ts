// The races that a browser cannot be made to lose. e2e/two-tabs.test.ts has the rest.

import { afterEach, beforeEach, expect, test, vi } from "vitest";
import { fakeLocks } from "../test/locks";
import { network } from "../test/network";
import { connectTo } from "../test/node";
import { emptyStorage } from "../test/storage";
import type { Attempt } from "./attempts";
import type { WalletLink } from "./link";
import { Transactions } from "./transactions";

const YOU = "mars1you";
const KEY = `mars.attempt.${network.file.chain_id} ${YOU} send`;
const INCLUDED = { height: "11", tx_result: { code: 0, events: [] } };

const pending = (hash: string, left = 60_000) => ({
  hash,
  tx: "CgA=",
  sender: YOU,
  sequence: 4,
  after: 10,
  until: Date.now() + left,
});

/** A write of another tab, whose event has not arrived. */
const share = (attempt: Partial<Attempt>) =>
  localStorage.setItem(
    KEY,
    JSON.stringify({ id: "theirs", sender: YOU, place: "send", time: Date.now(), ...attempt }),
  );

beforeEach(() => {
  for (const name of ["addEventListener", "removeEventListener"]) vi.stubGlobal(name, () => undefined);
  for (const name of ["localStorage", "sessionStorage"]) vi.stubGlobal(name, emptyStorage());
  vi.stubGlobal("navigator", { locks: fakeLocks() });
  vi.stubGlobal("document", { hidden: false, addEventListener });
});
afterEach(() => vi.unstubAllGlobals());

function openTab() {
  const node = { tx: vi.fn(), broadcast_tx_sync: vi.fn(() => ({ code: 0 })) };
  const account = { address: YOU };
  const signer = vi.fn(() => Promise.reject(new Error("Request rejected")));
  const link = { wallet: { state: "connected", account }, signer } as unknown as WalletLink;
  const transactions = new Transactions(network, connectTo(node), link);
  const send = () => transactions.send("send", YOU, { calls: [] });
  return { node, account, signer, send, step: () => transactions.progress("send") };
}

test("a tab that missed another's transaction shows it instead of signing, and only for its account", async () => {
  const { node, account, signer, send, step } = openTab();
  share({ signed: pending("AA11") });
  await send();
  expect(step()).toMatchObject({ stage: "waiting", hashes: ["AA11"], resumed: true, displacing: true });
  node.tx.mockReturnValue(INCLUDED);
  await expect.poll(step).toMatchObject({ stage: "done", hash: "AA11", resumed: true, displacing: true });
  expect(signer).not.toHaveBeenCalled();
  account.address = "mars1other";
  expect(step()).toBeUndefined();
});

test("without Web Locks, of two tabs that confirm at once, the one whose write was overwritten signs nothing", async () => {
  vi.stubGlobal("navigator", {});
  const { signer, send, step } = openTab();
  vi.spyOn(localStorage, "setItem").mockImplementationOnce(() => share({}));
  await send();
  expect(step()).toMatchObject({ stage: "unsigned", displacing: true });
  // The other tab never answers.
  await expect.poll(step).toEqual({ stage: "failed", why: { kind: "other tab" } });
  expect(signer).not.toHaveBeenCalled();
  await send();
  expect(signer).toHaveBeenCalledOnce();
});

test("where tabs share no storage, the lock alone stops a second payment", async () => {
  const [first, second] = [openTab(), openTab()];
  let decline = (_: Error): void => {};
  first.signer.mockReturnValue(new Promise((_, reject) => (decline = reject)));
  const sent = first.send();
  await expect.poll(() => first.signer).toHaveBeenCalled();
  for (const storage of [localStorage, sessionStorage]) storage.removeItem(KEY);
  await second.send();
  expect(second.step()).toMatchObject({ stage: "failed", why: { kind: "other tab" } });
  expect(second.signer).not.toHaveBeenCalled();
  decline(new Error("Request rejected"));
  await sent;
});

test("a transaction that another tab has reported as not sent is never resent", async () => {
  const signed = pending("AA11", -1);
  share({ signed });
  const { node, step } = openTab();
  await expect.poll(step).toMatchObject({ late: true });
  const late = step();
  share({ signed, outcome: { stage: "failed", why: { kind: "fee too low" } } });
  if (late?.stage === "waiting") await late.resend?.();
  expect(step()).toMatchObject({ stage: "failed", why: { kind: "fee too low" }, resumed: true });
  expect(node.broadcast_tx_sync).not.toHaveBeenCalled();
});

test("a reloaded tab finds the outcome of an overwritten attempt, and leaves the later one stored", async () => {
  share({ id: "mine", signed: pending("AA11") });
  sessionStorage.setItem(KEY, localStorage.getItem(KEY) ?? "");
  share({});
  const later = localStorage.getItem(KEY);
  const { node, step } = openTab();
  expect(step()).toMatchObject({ stage: "waiting", hashes: ["AA11"] });
  node.tx.mockReturnValue(INCLUDED);
  await expect.poll(step).toMatchObject({ stage: "done", id: "mine", hash: "AA11", lookalike: false });
  expect(localStorage.getItem(KEY)).toBe(later);
  expect(openTab().step()).toBeUndefined();
});

test("a transaction that the index does not have stays open, however late it is", async () => {
  share({ signed: pending("AA11", -3_600_000) });
  const { node, step } = openTab();
  await expect.poll(() => node.tx.mock.calls.length).toBeGreaterThan(5);
  expect(step()).toMatchObject({ stage: "waiting", late: true });
  node.tx.mockReturnValue(INCLUDED);
  await expect.poll(step).toMatchObject({ stage: "done", hash: "AA11" });
});

test("an outcome is not hidden by an entry that a full storage could not replace", async () => {
  share({ signed: pending("AA11") });
  vi.spyOn(localStorage, "setItem").mockImplementation(() => {
    throw new Error("QuotaExceededError");
  });
  const { node, step } = openTab();
  node.tx.mockReturnValue(INCLUDED);
  await expect.poll(step).toMatchObject({ stage: "done" });
  expect(openTab().step()).toBeUndefined();
});
