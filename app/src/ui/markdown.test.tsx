import { renderToStaticMarkup } from "react-dom/server";
import { expect, test } from "vitest";
import { Markdown } from "./markdown";

const html = (text: string) => renderToStaticMarkup(<Markdown text={text} level={2} />);

test("headings stay below the title, and lists, tables and code are rendered", () => {
  expect(html("# Why\n\n- **a** & `<b>`")).toContain(
    "<h2>Why</h2><ul><li><strong>a</strong> &amp; <code>&lt;b&gt;</code></li></ul>",
  );
  expect(html("| a |\n|---|\n| 1 |")).toContain("<tr><th>a</th></tr><tr><td>1</td></tr>");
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
