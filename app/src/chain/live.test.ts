import { QueryObserver } from "@tanstack/preact-query";
import { balance, type Query } from "mars-sdk";
import { describe, expect, onTestFinished, test, vi } from "vitest";
import { UserError } from "../i18n/user-error";
import { network } from "../test/network";
import { connectTo, responseAt, statusAt } from "../test/node";
import type { Live } from "./live";
import { pace } from "./pace";

const question = network.query("staking", { pool: {} });
const ask = (live: Live) => live.cache.fetchQuery({ ...live.watched(question), staleTime: 0 });

test("a node that lags does not bring an earlier value back", async () => {
  const tips = [9, 4];
  const live = connectTo({
    status: () => statusAt(9),
    abci_query: ({ height = tips.shift() }) => responseAt(Number(height), `of block ${height}`),
  });
  await ask(live);
  expect(await ask(live)).toEqual({ value: "of block 9", height: 9 });
});

test.each([
  ["live", 5, "first"],
  ["stalled", 90, "second"],
])("the connection is %s if the newest block is %i seconds old", async (connection, age, address) => {
  const live = connectTo({
    status: () => statusAt(9, { time: Date.now() / 1000 - age }),
    abci_query: () => responseAt(9, 1),
  });
  await ask(live);
  expect([live.connection, live.rpc.address]).toEqual([connection, address]);
});

test("nothing is shown from a node of another chain", async () => {
  const live = connectTo({
    status: () => statusAt(9, { chainId: "other-1" }),
    abci_query: () => responseAt(9, 1),
  });
  expect(await ask(live)).toEqual({ error: "Wrong chain", cause: expect.any(UserError) });
});

describe("the pace", () => {
  /** A page with a balance and a stake, on a chain with a block each second. */
  async function openPage() {
    vi.useFakeTimers();
    const tab = Object.assign(new EventTarget(), { hidden: false });
    vi.stubGlobal("document", tab);
    onTestFinished(() => void vi.useRealTimers().unstubAllGlobals());
    const held = balance("mars1reader", network.asset("XMS"));
    const wallet = { balance: "1" };
    const height = () => Math.floor(Date.now() / 1000);
    let asked: string[] = [];
    const live = connectTo({
      status() {
        asked.push("status");
        return statusAt(height(), { time: height() });
      },
      abci_query({ data }) {
        asked.push(data === question.data ? "stake" : "balance");
        return responseAt(height(), wallet);
      },
    });
    for (const each of [held, question] as Query<unknown>[])
      new QueryObserver(live.cache, live.watched(each.derived?.from ?? each)).subscribe(() => {});
    /** Polls after so many seconds, which TanStack Query does only in a browser. Returns what was asked. */
    async function askedAfter(seconds: number): Promise<string[]> {
      asked = [];
      await vi.advanceTimersByTimeAsync(1000 * seconds);
      void live.cache.refetchQueries({ queryKey: ["status"] });
      await vi.advanceTimersByTimeAsync(1);
      return [...new Set(asked)].sort();
    }
    await askedAfter(0);
    return { live, tab, wallet, askedAfter };
  }
  const [LITTLE, ALL] = [
    ["balance", "status"],
    ["balance", "stake", "status"],
  ];

  test("an idle page follows balances, and the rest every 30 seconds", async () => {
    const { askedAfter } = await openPage();
    expect([await askedAfter(24), await askedAfter(6), await askedAfter(6)]).toEqual([LITTLE, ALL, LITTLE]);
  });

  test("a form follows everything while it is open", async () => {
    const { askedAfter } = await openPage();
    const close = pace.hold();
    const open = [await askedAfter(3), await askedAfter(3)];
    close();
    expect([...open, await askedAfter(3)]).toEqual([ALL, ALL, LITTLE]);
  });

  test("a changed balance updates the rest", async () => {
    const { askedAfter, wallet } = await openPage();
    wallet.balance = "2";
    expect([await askedAfter(6), await askedAfter(6)]).toEqual([ALL, LITTLE]);
  });

  test("after a transaction, a node that lags gets a second chance", async () => {
    const { askedAfter, live } = await openPage();
    live.refresh();
    expect([await askedAfter(0), await askedAfter(6), await askedAfter(6)]).toEqual([ALL, ALL, LITTLE]);
  });

  test("a hidden tab asks for nothing, and for everything when it returns", async () => {
    const { askedAfter, tab } = await openPage();
    tab.hidden = true;
    expect(await askedAfter(6)).toEqual([]);
    tab.hidden = false;
    tab.dispatchEvent(new Event("visibilitychange"));
    expect(await askedAfter(0)).toEqual(ALL);
  });
});
