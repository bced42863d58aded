import { expect, test } from "vitest";
import { network } from "../test/network";
import { type Member, wearCalls } from "./membership";

const worn = [
  { token_id: "1", class: "boarding_pass", boost: 300 },
  { token_id: "2", class: "item", boost: 100 },
] as const;

test.each([
  ["Boarding Pass", [{ take_off: { token_id: "1" } }]],
  ["Item", [{ take_off: { token_id: "2" } }]],
  ["Captain", []],
])("wearing a token of the class %s takes off only one of that class", (kind, before) => {
  const calls = wearCalls(network, { id: "9", kind } as Member, [...worn]);
  expect(calls.map(({ msg }) => msg)).toEqual([...before, { wear: { token_id: "9" } }]);
});
