import { afterEach, beforeEach, expect, test, vi } from "vitest";
import { deviceStore } from "../state/storage";
import { network } from "../test/network";
import { connectTo } from "../test/node";
import type { WalletLink } from "./link";
import { Transactions } from "./transactions";

const KEY = `mars.pending.${network.file.chain_id}`;
const share = (...all: object[]) => deviceStore.setItem(KEY, JSON.stringify(all));
const signed = (hash: string, left = 60_000) => ({
  hash,
  tx: "CgA=",
  sender: "mars1you",
  sequence: 4,
  after: 10,
  place: "send",
  until: Date.now() + left,
});

beforeEach(() => {
  for (const name of ["addEventListener", "removeEventListener"]) vi.stubGlobal(name, () => undefined);
});
afterEach(() => {
  for (const key of [KEY, KEY.replace("pending", "included")]) deviceStore.removeItem(key);
  vi.unstubAllGlobals();
});

/** A tab that opens while another one's transaction is on its way. */
function openTab(pending: object) {
  const node = { tx: vi.fn(), broadcast_tx_sync: vi.fn(() => ({ code: 0 })) };
  share(pending);
  const link = { wallet: { state: "connected", account: { address: "mars1you" } } } as WalletLink;
  const transactions = new Transactions(network, connectTo(node), link);
  return { node, step: () => transactions.progress("send") };
}

test("a transaction that its own tab gave up is dropped, and never resent", async () => {
  const { node, step } = openTab(signed("AA11", -1));
  await expect.poll(step).toMatchObject({ late: true });
  const late = step();
  share();
  if (late?.stage === "waiting") await late.resend?.();
  await expect.poll(step).toBeUndefined();
  expect(node.broadcast_tx_sync).not.toHaveBeenCalled();
});

test("a transaction that another tab has seen in a block is never dropped, however long the node fails", async () => {
  const timeout = vi.spyOn(AbortSignal, "timeout");
  const { node, step } = openTab(signed("CC33", -1));
  await expect.poll(step).toMatchObject({ late: true });
  deviceStore.setItem(`mars.included.${network.file.chain_id}`, "CC33");
  timeout.mockReturnValue(AbortSignal.abort());
  share();
  await expect.poll(step).toEqual({ stage: "waiting", hashes: ["CC33"], resumed: true });
  node.tx.mockReturnValue({ height: "11", tx_result: { code: 0, events: [] } });
  await expect.poll(step).toMatchObject({ stage: "done", hash: "CC33" });
  timeout.mockRestore();
});

test("the retry of another tab takes the place of its rejected transaction, and its success shows", async () => {
  const { node, step } = openTab(signed("AA11"));
  share({ ...signed("BB22"), input: "9 USDM" });
  await expect.poll(step).toMatchObject({ stage: "waiting", hashes: ["BB22"] });
  share();
  node.tx.mockReturnValue({ height: "11", tx_result: { code: 0, events: [] } });
  await expect.poll(step).toMatchObject({ stage: "done", hash: "BB22", input: "9 USDM", resumed: true });
});

test("a tab that missed another's transaction follows it instead of signing, and only for its account", async () => {
  const live = connectTo({ tx: () => ({ height: "11", tx_result: { code: 0, events: [] } }) });
  const account = { address: "mars1you" };
  const link = { wallet: { state: "connected", account } } as WalletLink;
  const transactions = new Transactions(network, live, link);
  share(signed("AA11"));

  await transactions.send("send", "mars1you", []);
  expect(transactions.progress("send")).toEqual({ stage: "waiting", hashes: ["AA11"], resumed: true });
  await new Promise<void>((resolve) => transactions.watch(resolve));
  expect(transactions.progress("send")).toMatchObject({ stage: "done", hash: "AA11" });
  account.address = "mars1other";
  expect(transactions.progress("send")).toBeUndefined();
});
