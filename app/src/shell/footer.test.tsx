import { expect, test } from "vitest";
import { network } from "../test/network";
import { markupOf } from "../test/render";
import { Provenance } from "./footer";

const shown = (fields: object): string =>
  markupOf(<Provenance file={{ ...network.file, ...fields }} />, { answers: {}, now: 0 });

test("the footer names the operator by the host that its link opens, and gives source and version", () => {
  const html = shown({
    website: "https://example.com@example.org/about",
    codebase: { git_repo: "https://git.example.org/mars" },
  });
  expect(html).toContain(">Operator: example.org</a>");
  expect(html).toContain('href="https://git.example.org/mars"');
  expect(html).toMatch(/App version \d+\.\d+\.\d+/);
});

test.each([undefined, null, 7, "", "https://", "//example.org", "javascript:void 0"])(
  "%s is no link",
  (url) => {
    for (const codebase of [url, { git_repo: url }])
      expect(shown({ website: url, codebase })).toMatch(/Operator not named.*Source code not linked/);
  },
);
