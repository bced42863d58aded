import { NodeError, Unreachable } from "mars-sdk";
import { NotSent, TransactionFailed } from "mars-sdk/signing";
import { expect, test } from "vitest";

import { refusals } from "../../../tests/vectors/escrows.json";
import { failure } from "./failure";

test.each([
  [new Error("Request rejected"), "declined"],
  [{ message: "User denied transaction" }, "declined"],
  [new Error("Ledger is not open"), "other"],
  [new TransactionFailed("00", "the proposal was cancelled"), "other"],
  [
    new NodeError("failed to execute message: queue_ahead: others wait (value 5, limit 0): execute wasm"),
    "refused",
  ],
  [new NodeError("spendable balance 1uusdc is smaller than 2uusdc: insufficient funds"), "no funds"],
  [new NotSent("rejected", "spendable balance 0umars is smaller than 9umars: insufficient funds"), "no fee"],
  [new NotSent("rejected", "the mempool is crowded: insufficient fee"), "fee too low"],
  [new NodeError(refusals.paused), "blocked by issuer"],
  [new TransactionFailed("00", refusals.out_of_gas), "out of gas"],
  [new NodeError(refusals.hook_out_of_gas), "out of gas"],
  [new NodeError(refusals.reverted), "other"],
  [new NotSent("expired", ""), "expired"],
  [new Unreachable("HTTP status 429"), "unreachable"],
])("%s is classified", (error, kind) => {
  expect(failure(error).kind).toBe(kind);
});
