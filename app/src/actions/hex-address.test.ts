import { expect, test } from "vitest";
import { isHexOn } from "./addresses";
import { hexForm, readHexAddress } from "./hex-address";

// An example of EIP-55.
const HEX = "0x5aAeb6053F3E94C9b9A09f33669435E7Ef1BeAed";
const read = (text: string) => readHexAddress(text, "Injective", "inj");

test("both forms are one account", () => {
  expect(read("0xf62bc854a816dfd957f0ff20e9d20b2926ac4dc8").instead).toBe(
    "inj17c4us49gzm0aj4lsluswn5st9yn2cnwgu4c3s3",
  );
  for (const typed of [HEX, HEX.toLowerCase()]) expect(hexForm(read(typed).instead ?? "")).toBe(HEX);
});

test.each([
  [HEX.replace("aA", "aa"), "It has a typo."],
  [HEX.replace("60", "61"), "It has a typo."],
  [HEX.replace("60", "6O"), "It has a typo."],
  [HEX.slice(0, -1), "It is too short or too long."],
  [`0x${"ab".repeat(32)}`, "It is too short or too long."],
])("%s is not converted", (typed, flaw) => {
  expect(read(typed)).toEqual({ problem: `This is not an address on Injective. ${flaw}` });
});

test("only on Injective does it stand for an account", () => {
  expect(["inj", "mars", "noble", undefined].filter((prefix) => isHexOn(HEX, prefix))).toEqual(["inj"]);
});
