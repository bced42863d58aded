import { expect, test } from "vitest";
import { deviceStore } from "../state/storage";
import { network } from "../test/network";
import { connectTo } from "../test/node";
import type { WalletLink } from "./link";
import { Transactions } from "./transactions";

test("a tab that missed another's transaction follows it instead of signing, and only for its account", async () => {
  const live = connectTo({ tx: () => ({ height: "11", tx_result: { code: 0, events: [] } }) });
  const account = { address: "mars1you" };
  const link = { wallet: { state: "connected", account } } as WalletLink;
  const transactions = new Transactions(network, live, link);
  const pending = { hash: "AA11", tx: "CgA=", sender: "mars1you", sequence: 4, after: 10, place: "send" };
  const stored = [{ ...pending, until: Date.now() + 60_000 }];
  deviceStore.setItem(`mars.pending.${network.file.chain_id}`, JSON.stringify(stored));

  await transactions.send("send", "mars1you", []);
  expect(transactions.progress("send")).toEqual({ stage: "waiting", hashes: ["AA11"] });
  await new Promise<void>((resolve) => transactions.watch(resolve));
  expect(transactions.progress("send")).toMatchObject({ stage: "done", hash: "AA11" });
  account.address = "mars1other";
  expect(transactions.progress("send")).toBeUndefined();
});
