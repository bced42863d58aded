import { expect, test } from "vitest";

import { execute } from "../test/messages";
import { network } from "../test/network";
import { canPatch, type Draft, messageOf } from "./draft";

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

test("older DAOs cannot patch", () => {
  expect(["0.1.0", "0.9.0", "0.15.0", "0.16.0", "1.0.0"].filter(canPatch)).toEqual(["0.16.0", "1.0.0"]);
});
