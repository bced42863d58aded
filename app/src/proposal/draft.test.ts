import { expect, test } from "vitest";

import { execute } from "../test/messages";
import { network } from "../test/network";
import { type Draft, messageOf, textProblem } from "./draft";

test("a patch names only what was edited, and a list whole", () => {
  const base = { same: { a: 1 }, group: { a: 1, b: 2 }, list: [1, 2], cleared: 5 };
  const body = { params: { same: { a: 1 }, group: { b: 3, a: 1 }, list: [1, 3] } };
  const draft: Draft = { id: 1, contract: "swap", message: "update_params", body };
  const params = { group: { b: 3 }, list: [1, 3], cleared: null };
  expect(messageOf(network, { ...draft, base })).toEqual(
    execute("governance", { patch_params: { contract: "mars1swap", params } }),
  );
  expect(messageOf(network, draft)).toEqual(execute("swap", { update_params: body }));
});

test("texts are limited in bytes, and must not be blank", () => {
  expect(textProblem("A", " ")).toBe("Enter a description");
  expect(textProblem("火".repeat(34), "B")).toBe("Shorten the title");
  expect(textProblem("火".repeat(33), "B".repeat(10_000))).toBeUndefined();
});
