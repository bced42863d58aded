import { remoteRoute } from "mars-sdk/hyperlane";
import { expect, test, vi } from "vitest";
import {
  ALICE,
  ETHEREUM,
  evmChain,
  HOLDER,
  marsChain,
  network,
  SELECTORS,
  TOKEN,
  word,
} from "../../../sdk/test/hyperlane";
import { quoteReturn, sendReturn } from "./return";
import { type Return, withNews } from "./trace";
import { problemOf, returnTerms } from "./words";

/** Reviews a return of 30 USDM, and confirms it after the wallet or the route has changed. */
async function confirmAfter(wallet: object, route: object = {}) {
  const send = vi.fn(() => "0xa");
  const usual = {
    eth_accounts: [HOLDER],
    eth_chainId: "0x1",
    eth_blockNumber: "0x9",
    eth_sendTransaction: send,
  };
  const request = { from: HOLDER, recipient: ALICE, amount: 30_000_000n };
  const shown = await quoteReturn({ live: marsChain(), network, provider: evmChain(usual) }, 1, request);
  let kept: Return[] = [];
  const ends = { live: marsChain(route), network, provider: evmChain({ ...usual, ...wallet }) };
  const problem = await sendReturn(ends, shown, {
    add: (sent) => kept.push(sent),
    update(key, news) {
      kept = withNews(kept, key, news);
    },
    remove(key) {
      kept = kept.filter((each) => each.key !== key);
    },
  }).catch((error) => problemOf(error, "Ethereum"));
  return { shown, send, kept, problem };
}

test("the wallet gets the reviewed transaction, bound to its chain", async () => {
  const { shown, send, kept } = await confirmAfter({});
  expect(send).toHaveBeenCalledExactlyOnceWith({ ...shown.transaction, value: "0xff", chainId: "0x1" });
  expect(kept).toMatchObject([{ stage: "pending", hash: "0xa", since: 10, amount: "30000000" }]);
});

test.each([
  ["chain", { eth_chainId: "0xa86a" }, {}, "not on Ethereum"],
  ["account", { eth_accounts: [TOKEN, HOLDER] }, {}, "another account"],
  ["router", { [SELECTORS.routers]: `0x${word(8)}` }, {}, "not linked to this network"],
  ["fee", { [SELECTORS.quoteGasPayment]: `0x${word(256)}` }, {}, "Review the deposit again"],
  [
    "tree",
    { [SELECTORS.mailbox]: ({ to }: { to: string }) => `0x${word(to)}` },
    {},
    "not linked to this network",
  ],
  ["backlog", { [SELECTORS.totalSupply]: `0x${word(100_000_000)}` }, {}, "Review the deposit again"],
  ["deficit", { [SELECTORS.totalSupply]: `0x${word(300_000_001)}` }, {}, "Review the deposit again"],
  ["pause", {}, { home_paused: true }, "Review the deposit again"],
  ["escrow", {}, { escrow: "1" }, "Review the deposit again"],
  ["wait", {}, { home: { ...ETHEREUM.home, level: "0" } }, "Review the deposit again"],
])("nothing is sent if the %s changes after the review", async (_, wallet, route, reason) => {
  const { send, kept, problem } = await confirmAfter(wallet, route);
  expect(problem).toContain(reason);
  expect(send).not.toHaveBeenCalled();
  expect(kept).toEqual([]);
});

test("a declined return is forgotten, but one with an unclear error is followed", async () => {
  const failing = (code: number) =>
    confirmAfter({ eth_sendTransaction: () => Promise.reject({ code, message: "Timeout" }) });
  expect(await failing(4001)).toMatchObject({ kept: [], problem: "You declined in the wallet." });
  expect(await failing(-32603)).toMatchObject({ kept: [{ stage: "asked" }], problem: "Timeout" });
});

test("earlier burns lengthen the wait, and a robbed route needs consent", async () => {
  const route = await remoteRoute(marsChain(), network, 1);
  expect(returnTerms(route, 40_000_000n, 100_000_000n)).toMatchObject({
    arrives: "In 2 days or more",
    warning: {
      text: expect.stringContaining("Up to 200 USDM of earlier deposits may be waiting"),
      severe: false,
    },
  });
  expect(returnTerms(route, 1n, 355_000_000n)).toEqual({
    arrives: "Uncertain",
    warning: { text: expect.stringContaining("55 USDM less than it owes"), severe: true },
  });
});

test("installments are announced, and a short escrow needs consent", async () => {
  const route = await remoteRoute(marsChain(), network, 1);
  expect(returnTerms(route, 40_000_000n, route.escrow).warning).toBeUndefined();
  expect(returnTerms(route, 90_000_000n, route.escrow)).toMatchObject({
    arrives: "In 12 hours or more",
    warning: { text: expect.stringContaining("allows 40 USDM now"), severe: false },
  });
  expect(returnTerms(route, 301_000_000n, undefined).warning).toEqual({
    text: expect.stringContaining("1 USDM may never be paid"),
    severe: true,
  });
});
