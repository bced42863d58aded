import { renderToStaticMarkup } from "preact-render-to-string";
import { expect, test } from "vitest";
import type { Answered } from "../../state/hooks";
import { Answer, together } from "./answer";

const shown = (of: Answered<string[]>) =>
  renderToStaticMarkup(
    <Answer of={of} empty="Nothing yet." hasContent={(all) => all.length > 0}>
      {(all) => <p>{all.join(" ")}</p>}
    </Answer>,
  );

test("on its way: the place is kept", () => {
  expect(shown({})).toContain('aria-label="Loading"');
});

test("there, and there but empty", () => {
  expect(shown({ value: ["a", "b"], height: 5 })).toBe("<p>a b</p>");
  expect(shown({ value: [], height: 5 })).toContain("Nothing yet.");
});

test("an error leaves the last values, with their block and the reason", () => {
  const html = shown({ value: ["a"], height: 2_483, error: "It is pruned." });
  expect(html).toContain("As of block 2,483.");
  expect(html).toContain("It is pruned.");
  expect(html).toContain("<p>a</p>");
  expect(shown({ error: "No such pool." })).toContain("This could not be loaded.");
});

test("several answers are there when all are", () => {
  expect(together({ value: 1 }, {})).toEqual({});
  expect(together({ value: 1, height: 7 }, { value: "a" })).toEqual({ value: [1, "a"], height: 7 });
  expect(together({ value: 1 }, { error: "late" })).toEqual({ error: "late" });
});
