// Untrusted Markdown, as Preact elements. It never becomes HTML, and it loads nothing.

import MarkdownIt, { type Token } from "markdown-it";
import "./look/markdown.css";
import type { ReactNode } from "preact/compat";
import { createElement, Fragment, useMemo } from "preact/compat";
import { Link } from "wouter-preact";

type Props = {
  text: string;
  /**
   * Only for our own text: the page of the app that a relative link leads to. Without it, such links are text, and
   * headings stay out of the page's outline, where they could pass for the app's.
   */
  resolve?: (href: string) => string | undefined;
};

/** Text beyond these limits is shown as it was written. A table cell takes three tokens. */
const MAX_TOKENS = 10_000;
const MAX_DEPTH = 24;
/** The longest name that DNS allows. */
const MAX_HOST = 253;

const parser = new MarkdownIt({ linkify: true });
// Short rows are padded, so a few kilobytes can make millions of cells. Parsing has to stop before that.
parser.block.State = class extends parser.block.State {
  override push(type: string, tag: string, nesting: Token["nesting"]): Token {
    if (this.tokens.length > MAX_TOKENS) throw new RangeError("too large");
    return super.push(type, tag, nesting);
  }
};

export function Markdown({ text, resolve }: Props) {
  const content = useMemo(() => {
    try {
      return render(parser.parse(text, {}), resolve);
    } catch {
      return <pre>{text}</pre>;
    }
  }, [text, resolve]);
  return (
    <div key={text} className="markdown" translate>
      {content}
    </div>
  );
}

/** The id that GitHub and mdBook give a heading. */
const anchorOf = (heading: string) =>
  heading
    .toLowerCase()
    .replace(/[^\p{L}\p{N} _-]/gu, "")
    .replaceAll(" ", "-");

function render(tokens: Token[], resolve: Props["resolve"]): ReactNode {
  let next = 0;
  /** Everything up to the token that closes the current element. */
  const siblings = (depth: number): ReactNode => {
    if (depth > MAX_DEPTH) throw new RangeError("too deep");
    const nodes: ReactNode[] = [];
    for (let token = tokens[next++]; token && token.nesting >= 0; token = tokens[next++]) {
      const source = tokens[next]?.content ?? "";
      const inner =
        token.nesting > 0
          ? siblings(depth + 1)
          : token.children
            ? render(token.children, resolve)
            : token.content;
      nodes.push(element(token, inner, source, resolve));
    }
    return createElement(Fragment, null, ...nodes);
  };
  return siblings(0);
}

/** `source` is the content of a heading or cell, as written. */
function element(token: Token, inner: ReactNode, source: string, resolve: Props["resolve"]): ReactNode {
  const attribute = (name: string) => String(token.attrGet(name) ?? "");
  switch (token.type) {
    case "heading_open":
      return resolve ? (
        createElement(token.tag, { id: anchorOf(source) }, inner)
      ) : (
        <p className="heading">{inner}</p>
      );
    case "link_open":
    case "image":
      return link(attribute("href") || attribute("src"), inner, resolve);
    case "ordered_list_open":
      return <ol start={Number(attribute("start") || 1)}>{inner}</ol>;
    case "th_open":
    case "td_open":
      return createElement(
        source === "" ? "td" : token.tag,
        { className: attribute("style").split(":")[1] },
        inner,
      );
    case "fence":
    case "code_block":
      // biome-ignore lint/a11y/noNoninteractiveTabindex: makes long lines scrollable by keyboard
      return <pre tabIndex={0}>{inner}</pre>;
    case "softbreak":
      return resolve ? " " : <br />;
    case "hardbreak":
    case "hr":
      return createElement(token.tag, null);
    default:
      return token.hidden || token.tag === "" ? inner : createElement(token.tag, null, inner);
  }
}

/** Safari 16 has no `URL.canParse`. */
function hostOf(href: string): string | undefined {
  try {
    return new URL(href).host;
  } catch {
    return undefined;
  }
}

/** A link to another site always shows its host, because its words can claim any. */
function link(href: string, words: ReactNode, resolve: Props["resolve"]): ReactNode {
  const host = /^https?:\/\//i.test(href) ? hostOf(href) : undefined;
  if (host !== undefined && host.length <= MAX_HOST) {
    return (
      <>
        <a href={href} target="_blank" rel="noreferrer nofollow">
          {words}
        </a>{" "}
        <bdi className="dim">({host})</bdi>
      </>
    );
  }
  const page = resolve?.(href);
  return page === undefined ? words : <Link href={page}>{words}</Link>;
}
