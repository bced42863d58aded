import { renderToStaticMarkup } from "preact-render-to-string";
import { expect, test } from "vitest";
import { Router } from "wouter-preact";
import { ManualPage } from "./manual";

const html = (text: string) =>
  renderToStaticMarkup(
    <Router ssrPath="/manual">
      <ManualPage path="/protocol/treasury.md" text={text} />
    </Router>,
  );

test("comments, anchors and pictures are left out", () => {
  expect(html('<!-- test:\nlocal -->\n![a\nb](c.webp)\n<a id="d"></a>\n\nText')).toBe(html("Text"));
});

test("links lead to pages and sections that the app includes", () => {
  for (const page of ["reference/glossary", "reference/parameters", "guides/tutorial", "index"])
    expect(html(`[a](../${page}.md#b)`)).toContain(`href="/manual/${page}#b"`);
  expect(html("[a](../../sdk/README.md)")).toContain("<p>a</p>");
  expect(html("## The DAO's `patch_params`")).toContain('id="the-daos-patch_params"');
});
