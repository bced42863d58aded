// Markdown from strangers, as React elements. It never becomes HTML, and it loads nothing.

import "./look/markdown.css";

import { Lexer, type MarkedToken, type Token } from "marked";
import { createElement, Fragment, type ReactNode, useMemo } from "react";
import { Link } from "wouter";

type Options = {
  /** The level of the first heading. */
  level: number;
  /** The page of the app that a relative link leads to. Without one, such a link is only text. */
  resolve?: (href: string) => string | undefined;
  /** Gives headings the ids that links to sections use. Only for our own text. */
  anchors?: boolean;
};

/** Anything nested deeper is shown as it was written. */
const MAX_DEPTH = 12;

export function Markdown({ text, ...options }: Options & { text: string }) {
  const tokens = useMemo((): Token[] => {
    try {
      return Lexer.lex(text);
    } catch {
      // Thousands of nested quotes overflow the stack, which must not keep anybody from voting.
      return [{ type: "text", raw: text, text }];
    }
  }, [text]);
  return <div className="markdown">{render(tokens, options, 0)}</div>;
}

/** The id that GitHub and mdBook give a heading. */
const anchorOf = (heading: string) =>
  heading
    .toLowerCase()
    .replace(/[^\p{L}\p{N} _-]/gu, "")
    .replaceAll(" ", "-");

const element = (tag: string | typeof Fragment, children: ReactNode[]) =>
  createElement(tag, null, ...children);

function render(tokens: Token[], options: Options, depth: number): ReactNode {
  const inner = (of: { tokens: Token[] }) => render(of.tokens, options, depth + 1);
  const one = (token: MarkedToken): ReactNode => {
    switch (token.type) {
      case "space":
        return null;
      case "heading":
        return createElement(
          `h${Math.min(6, Math.max(options.level, token.depth))}`,
          options.anchors ? { id: anchorOf(token.text) } : null,
          inner(token),
        );
      case "paragraph":
        return <p>{inner(token)}</p>;
      case "blockquote":
      case "strong":
      case "em":
      case "del":
        return createElement(token.type, null, inner(token));
      case "br":
      case "hr":
        return createElement(token.type);
      case "code":
        return <pre>{token.text}</pre>;
      case "codespan":
        return <code>{token.text}</code>;
      case "list": {
        const items = element(
          Fragment,
          token.items.map((item) => element("li", [inner(item)])),
        );
        return token.ordered ? <ol start={Number(token.start)}>{items}</ol> : <ul>{items}</ul>;
      }
      case "table": {
        const rows = [token.header, ...token.rows].map((cells) =>
          element(
            "tr",
            cells.map((cell) => element(cell.header && cell.text ? "th" : "td", [inner(cell)])),
          ),
        );
        return <table>{element("tbody", rows)}</table>;
      }
      case "link":
      case "image":
        return link(token.href, inner(token), options);
      case "text":
        return token.tokens ? inner({ tokens: token.tokens }) : token.text;
      case "escape":
        return token.text;
      default:
        return token.raw;
    }
  };
  return element(
    Fragment,
    tokens.map((token) => (depth > MAX_DEPTH ? token.raw : one(token as MarkedToken))),
  );
}

/** A link to another site always shows its host, because its words can claim any. */
function link(href: string, words: ReactNode, { resolve }: Options): ReactNode {
  if (/^https?:\/\//i.test(href) && URL.canParse(href)) {
    return (
      <>
        <a href={href} target="_blank" rel="noreferrer nofollow">
          {words}
        </a>{" "}
        <bdi className="dim">({new URL(href).host})</bdi>
      </>
    );
  }
  const page = resolve?.(href);
  return page === undefined ? words : <Link href={page}>{words}</Link>;
}
