// Other guarantees of the command line: exit codes, error messages, and the life cycle of a contract.

import assert from "node:assert/strict";
import { describe, test } from "node:test";
import { fileURLToPath } from "node:url";

import * as chain from "./chain.ts";
import { exit, failure, marsd, output, result } from "./marsd.ts";
import { withUsdm } from "./stage.ts";
import { unreliableNode } from "./unreliable.ts";

const minter = chain.address("minter");
const trader = chain.address("trader");
const file = (path: string) => fileURLToPath(new URL(path, chain.repository));
const unknownHash = "0".repeat(64);

interface Receipt {
  txhash: string;
  code: number;
  receipt: Record<string, string>;
}

describe("marsd", () => {
  test("exits with a code for each kind of failure", async () => {
    const cases: [number, string, string[]][] = [
      [exit.usage, "usage", ["tx", "treasury", "mint", "1.0000001USDC", "--from", "minter"]],
      [exit.usage, "usage", ["tx", "treasury", "mint", "100DOGE", "--from", "minter"]],
      [exit.usage, "usage", ["query", "swap", "simulate-sell", "0USDC", "XMS"]],
      [exit.usage, "usage", ["tx", "swap", "sell", "1USDC", "USDC", "--from", "minter"]],
      [exit.config, "config", ["tx", "bank", "send", trader, "1umars", "--from", "stranger"]],
      [exit.config, "config", ["query", "treasury", "solvency", "--network", "no-such-network"]],
      [
        exit.unreachable,
        "unreachable",
        ["query", "bank", "balances", minter, "--node", "http://127.0.0.1:9"],
      ],
      [
        exit.unreachable,
        "unreachable",
        ["tx", "bank", "send", trader, "1umars", "--from", "minter", "--chain-id", "mars-1"],
      ],
      [exit.notFound, "not_found", ["query", "tx", unknownHash]],
      [exit.notFound, "not_found", ["query", "wasm", "contract", trader]],
      [exit.notFound, "not_found", ["query", "wasm", "contract-history", trader]],
      [exit.notFound, "not_found", ["explain", "mars", "no_such_code"]],
    ];
    for (const [status, kind, args] of cases) {
      const failed = await failure(...args);
      assert.deepEqual(
        { status: failed.status, kind: failed.kind },
        { status, kind },
        `marsd ${args.join(" ")}`,
      );
      assert(failed.message.length > 0 && failed.txhash === null);
    }
    assert.equal((await marsd(["tx", "treasury", "conjure"])).status, exit.usage);
  });

  test("reports the chain's error code for an insufficient fee", async () => {
    const { status, code, codespace, message } = await failure(
      "tx",
      "bank",
      "send",
      trader,
      "1umars",
      "--from",
      "minter",
      "--gas",
      "100000",
      "--fees",
      "1umars",
    );
    assert.deepEqual({ status, code, codespace }, { status: exit.rejected, code: 13, codespace: "sdk" });
    assert.match(message, /insufficient fee/);
  });

  test("reports a transaction that ran out of gas in its block", async () => {
    const { status, code, codespace, txhash } = await failure(
      "tx",
      "treasury",
      "mint",
      "1USDC",
      "--from",
      "minter",
      "--min-out",
      "1USDM",
      "--gas",
      "100000",
    );
    assert.deepEqual({ status, code, codespace }, { status: exit.failed, code: 11, codespace: "sdk" });
    assert.equal((await chain.outcome(txhash ?? "")).code, 11);
  });

  test("prints the hash of a transaction if it times out before the transaction is included", async (t) => {
    // Otherwise the block could come before the only look for it.
    const node = await unreliableNode(chain.rpc, { slowIndex: true });
    t.after(node.close);
    const balance = await chain.coins(trader, chain.feeDenom);
    const { status, kind, txhash } = await failure(
      "tx",
      "bank",
      "send",
      trader,
      "7umars",
      "--from",
      "minter",
      "--timeout",
      "0s",
      "--node",
      node.url,
    );
    assert.deepEqual({ status, kind }, { status: exit.timedOut, kind: "timed_out" });
    assert(txhash);
    const tx = await chain.eventually(
      "the transaction",
      async () => (await chain.reader.getTx(txhash)) ?? undefined,
    );
    assert.equal(tx.code, 0);
    assert.equal(await chain.coins(trader, chain.feeDenom), balance + 7n);
    assert.equal((await result<Receipt>("query", "tx", txhash)).code, 0);
  });

  test("reads the same balances as CosmJS", async () => {
    const { balances } = await result<{ balances: { denom: string; amount: string }[] }>(
      "query",
      "bank",
      "balances",
      minter,
    );
    for (const { denom, amount } of balances)
      assert.equal(BigInt(amount), await chain.coins(minter, denom), denom);
    assert(balances.some(({ denom }) => denom === "uusdc"));
  });

  test("stores, instantiates, executes and migrates a contract, and removes its admin", async () => {
    const stored = await result<Receipt>(
      "tx",
      "wasm",
      "store",
      file("artifacts/usdm_cw20.wasm"),
      "--from",
      "trader",
    );
    const code = stored.receipt["code_id"] ?? "";
    const { checksum } = await chain.reader.getCodeDetails(Number(code));
    assert.equal(stored.receipt["checksum"], checksum);

    const init = JSON.stringify({ minter: trader });
    const instance = ["--label", "of marsd", "--admin", "trader", "--from", "trader"];
    const created = await result<Receipt>("tx", "wasm", "instantiate", code, init, ...instance);
    const token = created.receipt["contract"] ?? "";
    assert.equal((await chain.reader.getContract(token)).admin, trader);

    const salt = `salt ${code}`;
    const { address } = await result<{ address: string }>(
      "query",
      "wasm",
      "build-address",
      checksum,
      "trader",
      salt,
      "--ascii",
    );
    const predicted = await result<Receipt>(
      "tx",
      "wasm",
      "instantiate2",
      code,
      init,
      salt,
      "--ascii",
      ...instance,
    );
    assert.equal(predicted.receipt["contract"], address);

    const mint = JSON.stringify({ mint: { recipient: trader, amount: "12" } });
    await output("tx", "wasm", "execute", token, mint, "--from", "trader");
    const query = JSON.stringify({ balance: { address: trader } });
    const { data } = await result<{ data: object }>("query", "wasm", "contract-state", "smart", token, query);
    assert.deepEqual(data, { balance: "12" });

    const { status, code: refusal } = await failure(
      "tx",
      "wasm",
      "migrate",
      token,
      code,
      "{}",
      "--from",
      "trader",
    );
    assert.deepEqual({ status, refusal }, { status: exit.rejected, refusal: "not_newer" });

    const { entries } = await result<{ entries: { code_id: string }[] }>("query", "wasm", "history", token);
    assert.deepEqual(
      entries.map((entry) => entry.code_id),
      [code],
    );

    await output("tx", "wasm", "set-contract-admin", token, "--no-admin", "--from", "trader");
    assert.equal((await chain.reader.getContract(token)).admin, undefined);
  });

  test("manages token allowances, and burns tokens", async () => {
    const allowance = async () =>
      BigInt(
        (await result<{ allowance: string }>("query", "token", "allowance", "minter", "trader", "USDM"))
          .allowance,
      );
    const supply = async () =>
      BigInt((await result<{ total_supply: string }>("query", "token", "info", "USDM")).total_supply);
    await withUsdm("minter", 3_000_000n);
    const before = await supply();
    await output(
      "tx",
      "token",
      "increase-allowance",
      "trader",
      "3USDM",
      "--expires",
      "1h",
      "--from",
      "minter",
    );
    assert.equal(await allowance(), 3_000_000n);
    await output("tx", "token", "send", "trader", "1USDM", "--owner", "minter", "--from", "trader");
    await output("tx", "token", "burn", "0.000001USDM", "--owner", "minter", "--from", "trader");
    await output("tx", "token", "burn", "0.000001USDM", "--from", "trader");
    assert.deepEqual([await allowance(), await supply()], [1_999_999n, before - 2n]);
    const { allowances } = await result<{ allowances: { spender: string }[] }>(
      "query",
      "token",
      "allowances",
      "minter",
      "USDM",
    );
    assert(allowances.some(({ spender }) => spender === trader));
    await output("tx", "token", "decrease-allowance", "trader", "5USDM", "--from", "minter");
    assert.equal(await allowance(), 0n);
    const { kind } = await failure(
      "tx",
      "token",
      "send",
      "trader",
      "1USDM",
      "--owner",
      "minter",
      "--from",
      "trader",
    );
    assert.equal(kind, "rejected");
  });

  test("explains error codes of the protocol and of the chain", async () => {
    assert.match(await output("explain", "mars", "supply_cap"), /XMS/);
    assert.match(await output("explain", "sdk", "32"), /sequence/);
  });
});
