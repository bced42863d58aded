// packages/mars-types/meanings/messages.json is complete, and has nothing stale.

import { expect, test } from "vitest";

import { entryOf, MESSAGES, readText, TABLE } from "./schemas.js";

const ADDRESS_ROLES = ["payee", "holder", "coin_holder", "remote", "permission", "party", "target"];
const ROLES_BY_TYPE: Record<string, string[]> = {
  Binary: ["hook", "call", "text"],
  CosmosMsg: ["proposal"],
};

const ENTRIES = Object.entries(TABLE).flatMap(([group, entries]) =>
  Object.entries(entries).map(([message, entry]) => ({ group, message, entry })),
);

test("every message has an entry, with a role for each of its strings and no others", () => {
  const problems = MESSAGES.flatMap((described) => {
    const title = `${described.contract} ${described.message}`;
    const entry = entryOf(described);
    if (entry === undefined) return `${title} has no entry`;
    const unfit = described.fields.flatMap(({ path, type }) => {
      const roles = ROLES_BY_TYPE[type] ?? [...ADDRESS_ROLES, "memo", "text"];
      return roles.includes(entry.fields?.[path] ?? "")
        ? []
        : `${title}: ${path} needs one of the roles ${roles}`;
    });
    const stale = Object.keys(entry.fields ?? {})
      .filter((path) => !described.fields.some((field) => field.path === path))
      .map((path) => `${title} has no string ${path}`);
    return [...unfit, ...stale];
  });
  expect(problems).toEqual([]);
  expect(MESSAGES.length).toBeGreaterThan(ENTRIES.length);
});

test("every entry is that of a message", () => {
  const used = new Set(MESSAGES.map(entryOf));
  expect(ENTRIES.filter(({ entry }) => !used.has(entry))).toEqual([]);
});

test("an entry accepts only contracts that exist", () => {
  const accepted = ENTRIES.flatMap(({ entry }) => entry.accepts ?? []);
  expect(accepted.filter((name) => !MESSAGES.some(({ contract }) => contract === name))).toEqual([]);
});

test("a name is a command of marsd tx, unless it is marked as plain words", () => {
  const tree = readText("packages/marsd/tests/all/tree.txt");
  const commands = [...tree.matchAll(/^marsd tx ([a-z][\w-]*(?: [a-z][\w-]*)?)/gm)].map(
    ([, words = ""]) => words,
  );
  // A message of several contracts is named without the contract.
  const verbs = commands.map((words) => words.split(" ")[1]);
  const misnamed = ENTRIES.filter(
    ({ group, entry }) => (group === "*" ? verbs : commands).includes(entry.name) === Boolean(entry.plain),
  );
  expect(misnamed).toEqual([]);
});
