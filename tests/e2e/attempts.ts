// Checks that a contract rejects a call with the same code, value and limit in three situations: in a dry
// run, before signing, and in a block if the gas limit is given explicitly. Balances must not change.

import assert from "node:assert/strict";

import * as chain from "./chain.ts";
import { exit, refused } from "./marsd.ts";
import * as protocol from "./protocol.ts";
import { type Refusal, refusalIn } from "./refusal.ts";

/** Values that change with time are given as a range. */
type Expected = Pick<Refusal, "code"> & Record<"value" | "limit", string | [min: bigint, max: bigint]>;

function assertRefusal(
  { code, value, limit }: Pick<Refusal, "code" | "value" | "limit">,
  expected: Expected,
): void {
  assert.equal(code, expected.code);
  for (const [name, got, want] of [
    ["value", value, expected.value],
    ["limit", limit, expected.limit],
  ] as const) {
    if (typeof want === "string") assert.equal(got, want, name);
    else
      assert(
        BigInt(got) >= want[0] && BigInt(got) <= want[1],
        `${name} ${got} is not between ${want.join(" and ")}`,
      );
  }
}

/** Checks that `marsd tx ARGS --from ROLE` is rejected in all three situations and changes nothing. */
export async function refusedEverywhere(
  role: chain.Role,
  args: readonly string[],
  expected: Expected,
): Promise<void> {
  const command = ["tx", ...args, "--from", role];
  const caller = chain.address(role);
  const books = await protocol.books(caller);
  const { sequence } = await chain.reader.getSequence(caller);

  for (const options of [["--dry-run"], []]) {
    const { status, txhash, ...refusal } = await refused(...command, ...options);
    assert.deepEqual({ status, txhash }, { status: exit.rejected, txhash: null });
    assertRefusal(refusal, expected);
  }
  assert.equal((await chain.reader.getSequence(caller)).sequence, sequence, "nothing was signed");

  const { status, txhash, ...refusal } = await refused(...command, "--gas", "1500000");
  assert.equal(status, exit.failed);
  assertRefusal(refusal, expected);
  const { code, codespace, log } = await chain.outcome(txhash ?? "");
  assert.deepEqual({ code, codespace }, { code: 5, codespace: "wasm" });
  assertRefusal(refusalIn(log), expected);

  assert.deepEqual(await protocol.books(caller), books);
}

/** A mint or a redemption. The minimum is in base units. */
type Trade = { name: "mint" | "redeem"; amount: string; min_out?: string; deadline?: number };

/** Like `refusedEverywhere`. `marsd` never signs a trade that the treasury refuses, so a raw message goes to the block. */
export async function tradeRefusedEverywhere(
  role: chain.Role,
  trade: Trade,
  expected: Expected,
): Promise<void> {
  const { name, amount, min_out = "1", deadline = (await chain.now()) + 600 } = trade;
  const terms = [
    "--min-out",
    `${min_out}${name === "mint" ? "uusdm" : "uxms"}`,
    "--deadline",
    String(deadline),
  ];
  for (const options of [["--dry-run"], [], ["--gas", "1500000"]]) {
    const { status, txhash, ...refusal } = await refused(
      "tx",
      "treasury",
      name,
      amount,
      ...terms,
      "--from",
      role,
      ...options,
    );
    assert.deepEqual({ status, txhash }, { status: exit.rejected, txhash: null });
    assertRefusal(refusal, expected);
  }
  const msg = JSON.stringify({ [name]: { min_out, deadline, ...(name === "redeem" && { queue: false }) } });
  const raw = /usdm$/i.test(amount)
    ? ["token", "send", "treasury", amount, "--msg", msg]
    : ["wasm", "execute", "treasury", msg, "--amount", amount];
  await refusedEverywhere(role, raw, expected);
}
