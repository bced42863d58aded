import { keccak256 } from "@cosmjs/crypto";
import { NodeError, type Querier } from "mars-sdk";
import {
  checkReturnRecipient,
  decodeMessage,
  EvmToken,
  localAddress,
  localWord,
  parseRemoteAddress,
  quoteSend,
  remoteRoute,
  remoteRoutes,
  returnOutlook,
  returnState,
  sentMessages,
  showRemoteAddress,
} from "mars-sdk/hyperlane";
import { describe, expect, test } from "vitest";

import vectors from "../../tests/vectors/hyperlane.json" with { type: "json" };
import { funded } from "../src/convert.js";
import { keccak } from "../src/hyperlane/hex.js";
import { encodeFields, fromHex, toHex } from "../src/wire.js";
import {
  ALICE,
  CONTRACT,
  dispatchLog,
  evmChain,
  HOLDER,
  HOME,
  MAILBOX,
  marsChain,
  network,
  returnMessage,
  SELECTORS,
  TOKEN,
  word,
} from "./hyperlane.js";
import { withCoins } from "./network.js";

const route = await remoteRoute(marsChain(), network, 1);
const CODES: Record<string, string> = {
  checksum: "bad_checksum",
  kind: "wrong_kind",
  malformed: "bad_address",
};

test.each(vectors.addresses)("address: $name", ({ typed, address_bytes, padded, shown, reason }) => {
  const parse = () => parseRemoteAddress(typed, address_bytes);
  if (reason) expect(parse).toThrow(expect.objectContaining({ code: CODES[reason] }));
  else expect([parse(), showRemoteAddress(parse())]).toEqual([padded, shown]);
});

describe("routes", () => {
  test("are found by name, with their limits and fee", async () => {
    expect(await remoteRoute(marsChain({ out_paused: true }), network, " Ethereum")).toMatchObject({
      token: TOKEN,
      fee: 500_000n,
      out: { daily: 50_000_000n, left: 20_000_000n, paused: true },
      home: { daily: 100_000_000n, left: 40_000_000n, paused: false },
    });
    await expect(remoteRoute(marsChain(), network, "eth")).rejects.toThrow(/"eth".*: ethereum/);
  });

  test("do not exist without the contract", async () => {
    expect(await remoteRoutes(marsChain(), withCoins())).toEqual([]);
  });

  test("of a contract that locks another coin are refused", async () => {
    const chain = marsChain({}, { config: { domain: HOME, denom: "uusdc" } });
    await expect(remoteRoutes(chain, network)).rejects.toThrow(/locks uusdc.* uusdm/);
  });
});

describe("sending", () => {
  const quote = (simulate_transfer: object, amount = "5 USDM") =>
    quoteSend(marsChain({}, { simulate_transfer }), network, {
      chain: "ethereum",
      recipient: HOLDER,
      amount,
    });

  test.each(vectors.mints)("refuses the token's mint on Solana: $name", async ({ router, mint }) => {
    const terms = { ...route.terms, address_bytes: 32, router: parseRemoteAddress(router, 32) };
    const request = { chain: 1, recipient: mint, amount: "5 USDM" };
    await expect(quoteSend(marsChain({ terms }), network, request)).rejects.toThrow("the token's mint");
  });

  test("refuses a burn address, unless the transfer is a gift", async () => {
    const chain = marsChain({}, { simulate_transfer: { receipt: { fee: "0", total: "5000000" } } });
    const request = { chain: 1, recipient: "0x000000000000000000000000000000000000dEaD", amount: "5 USDM" };
    await expect(quoteSend(chain, network, request)).rejects.toMatchObject({
      code: "burn_address",
      message: expect.stringMatching(/is lost.*option gift/),
    });
    expect((await quoteSend(chain, network, { ...request, gift: true })).recipient).toBe(request.recipient);
  });

  test("attaches the simulated total, into which cw20 USDM is converted", async () => {
    const { calls, pays, gets, fee } = await quote({ receipt: { fee: "7", total: "5000007" } });
    expect([pays, ...gets, fee].map(({ amount }) => amount)).toEqual([5_000_007n, 5_000_000n, 7n]);
    const holding = { token: "mars1usdm", denom: "uusdm", tokens: 9_000_000n, coins: 0n, paysFees: false };
    expect(funded(calls, [holding])).toEqual([
      { contract: "mars1usdm", msg: { to_coins: { amount: "5000007" } } },
      {
        contract: network.address("hyperlane"),
        msg: { transfer_remote: { dest_domain: 1, recipient: word(HOLDER), amount: "5000000" } },
        funds: [{ denom: "uusdm", amount: "5000007" }],
      },
    ]);
  });

  test("refuses other assets, and whatever the contract refuses", async () => {
    const refusal = { code: "route_limit", message: "", value: "5", limit: "2" };
    await expect(quote({ refusal })).rejects.toMatchObject({ name: "Refused", refusal });
    await expect(quote({}, "5 XMS")).rejects.toThrow("5 XMS is not a positive amount of USDM");
  });
});

describe("messages", () => {
  const message = returnMessage(5n);

  test("are decoded, and trailing bytes count for the ID", () => {
    const bytes = `${message}ff`;
    expect(decodeMessage(`0x${bytes.toUpperCase()}`)).toEqual({
      id: toHex(keccak256(fromHex(bytes))),
      bytes,
      nonce: 9,
      origin: 1,
      sender: word(TOKEN),
      destination: HOME,
      router: CONTRACT,
      recipient: localWord(ALICE),
      amount: 5n,
    });
  });

  test.each([
    ["140 bytes", message.slice(0, -2)],
    ["version 2", `02${message.slice(2)}`],
    ["not hexadecimal", `${message}f`],
    ["not hexadecimal", `${message}zz`],
  ])("are refused: %s", (reason, bytes) => expect(() => decodeMessage(bytes)).toThrow(reason));

  test("count only if this network's contract sent them", () => {
    const events = [network.address("hyperlane"), "mars1imitator"].map((_contract_address) => ({
      type: "wasm-mailbox_dispatch",
      attributes: Object.entries({ _contract_address, message }).map(([key, value]) => ({ key, value })),
    }));
    expect(sentMessages(network, events)).toEqual([decodeMessage(message)]);
  });
});

describe("a return's recipient", () => {
  const check = (text: string, chain = marsChain()) => checkReturnRecipient(chain, network, text);
  const having = (type: string): Querier => ({
    query: async ({ read }) =>
      read(fromHex(encodeFields(fromHex(encodeFields(`/cosmos.auth.v1beta1.${type}`))))),
  });
  const FEE_COLLECTOR = "cosmos17xpfvakm2amg962yls6f84z3kell8c5lserqta";

  test("may be a new or an existing account, in either case", async () => {
    expect(localAddress(network, await check(` ${ALICE.toUpperCase()}\n`))).toBe(ALICE);
    expect(await check(ALICE, having("BaseAccount"))).toBe(localWord(ALICE));
  });

  test.each([
    [HOLDER, "not an address on mars-test-1"],
    [FEE_COLLECTOR, "not an address on mars-test-1"],
    [ALICE.replace("q6", "q7"), "checksum"],
    [localAddress(network, "44".repeat(32)), "a contract's address"],
    [localAddress(network, word(0)), "the zero address"],
    [localAddress(network, word(0xdead)), "a burn address"],
    [localAddress(network, localWord(FEE_COLLECTOR)), "a module account"],
  ])("cannot be %s", (text, reason) => expect(check(text)).rejects.toThrow(reason));

  test("is refused if the chain calls it a module, or cannot say", async () => {
    await expect(check(ALICE, having("ModuleAccount"))).rejects.toThrow("a module account");
    await expect(check(ALICE, { query: () => Promise.reject(new NodeError("busy")) })).rejects.toThrow(
      "busy",
    );
  });
});

test.each([
  [40_000_000n, 0, 0n],
  [40_000_001n, 1, 0n],
  [90_000_000n, 43_200, 0n],
  [301_000_000n, 224_640, 1_000_000n],
])("a return of %s uusdm waits %s seconds", (amount, wait, uncovered) => {
  expect(returnOutlook(route, amount)).toEqual({ paused: false, atOnce: 40_000_000n, wait, uncovered });
});

test.each([
  [30n, 290n, { atOnce: 30_000_000n, wait: 0, ahead: 10_000_000n, deficit: 0n }],
  [30n, 265n, { atOnce: 5_000_000n, wait: 21_600 }],
  [40n, 100n, { atOnce: 0n, wait: 172_800, uncovered: 0n }],
  [0n, 0n, { wait: 0, ahead: 300_000_000n }],
  [30n, 355n, { ahead: 0n, deficit: 55_000_000n }],
])("a return of %s USDM, with %s of the escrow's 300 on the remote chain", (amount, supply, outlook) => {
  expect(returnOutlook(route, amount * 1_000_000n, supply * 1_000_000n)).toMatchObject(outlook);
});

test.each([
  [null, { status: "waiting", paid: 0n, unpaid: 5n }],
  ["2", { status: "partial", paid: 3n, unpaid: 2n }],
  ["0", { status: "delivered", paid: 5n, unpaid: 0n }],
])("the state of a return with %s unpaid", async (unpaid, state) => {
  expect(
    await returnState(marsChain({}, { unpaid: { unpaid } }), network, { id: word(1), amount: 5n }),
  ).toEqual(state);
});

describe("the token", () => {
  const token = (answers = {}) => new EvmToken(evmChain(answers), network, route);
  const request = { from: HOLDER, recipient: ALICE, amount: 5n };

  test("burns with the quoted gas payment", async () => {
    expect(await token().prepareReturn(marsChain(), request)).toEqual({
      from: HOLDER,
      to: TOKEN,
      data: `0x81b4e8b4${word(HOME)}${localWord(ALICE)}${word(5)}`,
      value: "0xff",
    });
  });

  test.each([
    ["not_enrolled", { [SELECTORS.routers]: `0x${word(8)}` }, {}],
    ["wrong_chain", { [SELECTORS.localDomain]: `0x${word(43_114)}` }, {}],
    ["bad_response", { [SELECTORS.localDomain]: "0x" }, {}],
    ["balance", {}, { amount: 400_000_001n }],
    ["bad_amount", {}, { amount: 0n }],
    ["bad_address", {}, { recipient: HOLDER }],
  ])("refuses a return: %s", (code, answers, change) =>
    expect(token(answers).prepareReturn(marsChain(), { ...request, ...change })).rejects.toMatchObject({
      code,
    }),
  );

  test("returns zero for an account without tokens", async () => {
    const empty = token({ [SELECTORS.balanceOf]: `0x${word(0)}` });
    const { data } = await empty.prepareReturn(marsChain(), { ...request, amount: 0n }, { allowZero: true });
    expect(data.slice(-64)).toBe(word(0));
  });

  describe("follows the hooks", () => {
    const [TREE, FEE, OTHER_TREE, BOTH, FIRST, SILENT] = [4, 5, 6, 7, 8, 9];
    type Contract = Record<string, number | string | number[]>;
    type Changes = { own?: number; required?: number; first?: Contract; mailbox?: string };

    /** By default the token has no hook, and `first` is the mailbox's. */
    function prepare({ own = 0, required = FEE, first = { "hookType()": 4 }, mailbox = MAILBOX }: Changes) {
      const contracts: Record<string, Contract> = {
        [word(TOKEN)]: { "hook()": own, "mailbox()": MAILBOX },
        [word(MAILBOX)]: { "defaultHook()": own === FIRST ? TREE : FIRST, "requiredHook()": required },
        [word(TREE)]: { "mailbox()": mailbox },
        [word(FEE)]: { "hookType()": 8 },
        [word(OTHER_TREE)]: { "hookType()": 3 },
        [word(BOTH)]: { "hookType()": 2, "hooks(bytes)": [32, 2, FEE, TREE] },
        [word(FIRST)]: first,
      };
      const answers = Object.values(contracts)
        .flatMap(Object.keys)
        .map((call) => [
          `0x${keccak(call).slice(0, 8)}`,
          ({ to }: { to: string }) => `0x${[contracts[word(to)]?.[call] ?? []].flat().map(word).join("")}`,
        ]);
      return token(Object.fromEntries(answers)).prepareReturn(marsChain(), request);
    }
    const routing = (next: number) => ({ "hookType()": 1, "hooks(uint32)": next });
    const fallback = (next: number) => ({ ...routing(next), "hookType()": 5, "fallbackHook()": TREE });
    const above = (limit: number) => ({
      "hookType()": 14,
      "threshold()": limit,
      "lower()": FEE,
      "upper()": TREE,
    });

    test.each<[string, Changes]>([
      ["a required hook", { required: BOTH }],
      ["a routing hook and an aggregation", { first: routing(BOTH) }],
      ["a fallback", { first: fallback(0) }],
      ["a hook that stands for the default", { own: FIRST, first: { "hookType()": 13 } }],
      ["a hook for large amounts", { first: above(5) }],
      ["one hook, though another is silent", { own: SILENT, required: BOTH }],
    ])("to the tree through %s", (_, changes) =>
      expect(prepare(changes)).resolves.toMatchObject({ to: TOKEN }),
    );

    test.each<[string, Changes]>([
      ["no tree", {}],
      ["another tree in place of the default", { own: OTHER_TREE, first: routing(TREE) }],
      ["another tree in place of the fallback", { first: fallback(OTHER_TREE) }],
      ["no hook for Mars", { first: routing(0) }],
      ["a tree only for larger amounts", { first: above(6) }],
      ["a loop", { first: routing(FIRST) }],
      ["the tree of another mailbox", { own: TREE, mailbox: HOLDER }],
    ])("and refuses %s", (_, changes) =>
      expect(prepare(changes)).rejects.toMatchObject({ code: "wrong_tree" }),
    );

    test("and names one that is silent", () =>
      expect(prepare({ own: SILENT })).rejects.toThrow("09 does not answer hookType()"));
  });

  test("ignores the logs of other mailboxes and senders", async () => {
    const other = dispatchLog(6n);
    const logs = [
      { ...other, address: HOLDER },
      { ...other, topics: other.topics.with(1, `0x${word(HOLDER)}`) },
      dispatchLog(5n),
    ];
    expect(await token().returnsIn(logs)).toEqual([decodeMessage(returnMessage(5n))]);
  });
});
