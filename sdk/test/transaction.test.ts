import { expect, test } from "vitest";

import { memoOf } from "../src/index.js";
import { toBase64 } from "../src/wire.js";
import { groups, TRANSACTION_BYTES } from "./nested.js";
import { message } from "./protobuf.js";

const memo = (text: string): Uint8Array => message([2, text]);
const withBody = (...parts: Uint8Array[]): string => toBase64(message([1, Buffer.concat(parts)], [2, "fee"]));

test("a memo is empty if there is none, and the last if there are several", () => {
  expect(memoOf(withBody())).toBe("");
  expect(memoOf(withBody(memo("1001"), memo("2002")))).toBe("2002");
});

test.each<[string, Uint8Array]>([
  ["nested groups", groups(TRANSACTION_BYTES / 4)],
  [
    "a group with a memo of its own",
    Buffer.concat([Buffer.of(0x8b, 0x40), memo("2002"), Buffer.of(0x8c, 0x40)]),
  ],
  ["numbers of 32 and 64 bits", Buffer.from("8d4012121212" + "89401212121212121212", "hex")],
  ["a field that is repeated", Buffer.alloc(TRANSACTION_BYTES, Buffer.of(0x8a, 0x40, 0))],
])("a memo is read before and after unknown fields: %s", (_, unknown) => {
  expect(memoOf(withBody(memo("1001"), unknown))).toBe("1001");
  expect(memoOf(withBody(unknown, memo("1001")))).toBe("1001");
});
