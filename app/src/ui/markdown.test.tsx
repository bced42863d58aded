import { renderToStaticMarkup } from "preact-render-to-string";
import { expect, test } from "vitest";
import { Markdown } from "./markdown";

const html = (text: string) => renderToStaticMarkup(<Markdown text={text} />);

test("a stranger's headings stay out of the outline, and lists, tables and code are rendered", () => {
  expect(html("# Why\n\n- **a** & `<b>`")).toContain(
    '<p class="heading">Why</p><ul><li><strong>a</strong> &amp; <code>&lt;b></code></li></ul>',
  );
  expect(html("| a |\n|---|\n| 1 |")).toContain("<tr><th>a</th></tr></thead><tbody><tr><td>1</td></tr>");
});

test.each([
  "<script>alert(1)</script>",
  "a <img src=x onerror=alert(1)>",
  "[a](javascript:alert(1))",
  "[a](data:text/html,x)",
  "[a](//other.example)",
  "[a](/send?pay=1000USDM)",
  "![a](x.png)",
])("%s stays text", (text) => expect(html(text)).not.toMatch(/<(a|img|script)\b/));

test("a link shows where it really leads, and an image is only a link", () => {
  expect(html("[mars.example](https://mars.example@other.example/)")).toContain("(other.example)");
  expect(html("![chart](https://other.example/a.png)")).toMatch(/<a [^>]+>chart<\/a>/);
});

test("endless nesting still shows the text", () => {
  expect(html(`${">".repeat(9_000)} end`)).toContain("end");
});

test("the text keeps its meaning", () => {
  expect(html("5~10 % or 20~30 %, ~~not~~ R&amp;D &copy;")).toContain(
    "5~10 % or 20~30 %, <s>not</s> R&amp;D ©",
  );
  expect(html("[a][1]\n\n[1]: https://other.example")).not.toContain("[1]");
  expect(html("7. a")).toContain('<ol start="7">');
});

test("tables with thousands of cells are shown as written", () => {
  const table = (size: number) => `${"|a".repeat(size)}\n${"|-".repeat(size)}\n${"a\n".repeat(size)}\n`;
  expect(html(table(40))).toContain("<td>");
  for (const text of [table(1_600), table(40).repeat(40)]) expect(html(text)).toContain(`>${text}</pre>`);
});
