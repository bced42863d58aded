import { renderToStaticMarkup } from "preact-render-to-string";
import { expect, test } from "vitest";
import { Router } from "wouter-preact";
import { findPage, ManualPage } from "./manual";

const html = (text: string) =>
  renderToStaticMarkup(
    <Router ssrPath="/manual">
      <ManualPage path="/protocol/exit.md" section="" text={text} />
    </Router>,
  );

test("comments, anchors and pictures are left out", () => {
  expect(html('<!-- test:\nlocal -->\n![a\nb](c.webp)\n<a id="d"></a>\n\nText')).toBe(html("Text"));
});

test("links lead to pages and sections that the app includes", () => {
  for (const page of ["reference/glossary", "reference/parameters", "guides/holder", "index"])
    expect(html(`[a](../${page}.md#b)`)).toContain(`href="/manual/${page}#b"`);
  expect(html("[a](../contribute/testing.md)")).toContain("<p>a</p>");
  expect(html("## The DAO's `patch_params`")).toContain('id="the-daos-patch_params"');
});

test("every address of a released app still leads to a page", () => {
  const released = {
    guides: `borrower dao-member exchanges gateway-orders holder install integrate launch own-contract phone
      recovery setup shop troubleshooting web-app`,
    protocol: `airdrops bridge coins delegators exit fixed-income gateway genesis governance guarantees hyperlane
      incentives known-weaknesses lab launch liquidation membership mint-and-redeem oracle overview
      payments proposals recovery sale security stability staking swap trading treasury vesting`,
    operate: "transactions web-app",
    reference: "glossary parameters",
  };
  for (const [folder, pages] of Object.entries(released))
    for (const page of pages.split(/\s+/)) expect(findPage(`${folder}/${page}`), page).toBeDefined();
  expect(findPage("protocol/sale")).toEqual({ path: "/protocol/launch.md", section: "the-xms-sale" });
  expect(findPage("protocol/nothing")).toBeUndefined();
});

test("a section that has moved opens at its new place, and the rest of its page stays", () => {
  expect(findPage("operate/emergency", "stop-the-theft")).toEqual({
    path: "/operate/emergency-later.md",
    section: "stop-the-theft",
  });
  expect(findPage("operate/emergency", "renew-a-pause")?.path).toBe("/operate/emergency.md");
  expect(findPage("protocol/sale", "claims")?.path).toBe("/protocol/launch.md");
});
