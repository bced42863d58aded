import { useEffect } from "preact/compat";
import { useParams } from "wouter-preact";
import { useLocationProperty } from "wouter-preact/use-browser-location";
import book from "../../../book.toml?raw";
import { Answer } from "../features/figures/answer";
import { t } from "../i18n";
import { language } from "../i18n/language";
import { useLoad, useTitle } from "../state/hooks";
import { Markdown } from "../ui/markdown";
import { Missing } from "../ui/missing";

const PAGES = import.meta.glob<string>(
  [
    "../../../docs/index.md",
    "../../../docs/{guides,operate,protocol}/*.md",
    "../../../docs/reference/{glossary,parameters,transactions}.md",
  ],
  {
    import: "default",
    query: "?raw",
  },
);
const loaderOf = (path: string) => PAGES[`../../../docs${path}`];

/** Released addresses of pages and sections that have moved, with their new ones. The website uses the same list. */
const MOVED = new Map(Array.from(book.matchAll(/^"\/(.+)" = "(.+)"$/gm), ([, old, moved]) => [old, moved]));

/** Pictures of the app are of no use within it, and comments and anchors are for the manual's own tools. */
const LEFT_OUT = /^!\[[^\]]*\].*$|<!--[\s\S]*?-->|^<a id=.*$/gm;

/** The file and section that an address such as `protocol/sale` leads to, if the app includes that page. */
export function findPage(name: string, section = ""): { path: string; section: string } | undefined {
  const moved = MOVED.get(`${name}.html#${section}`) ?? MOVED.get(`${name}.html`);
  const url = moved === undefined ? undefined : new URL(moved, `file:///${name}`);
  const path = url?.pathname.replace(/\.html$/, ".md") ?? `/${name}.md`;
  return loaderOf(path) && { path, section: url?.hash.slice(1) ?? "" };
}

const useSection = (): string =>
  useLocationProperty(
    () => location.hash.slice(1),
    () => "",
  );

/** The manual of the app and of the protocol, which the app carries with it. */
export default function Manual() {
  useTitle(t("Manual"));
  const name = useParams<{ "*"?: string }>()["*"]?.replace(/\/$/, "") || "guides/web-app";
  const page = findPage(name, useSection());
  const answer = useLoad(["manual", page?.path], page && loaderOf(page.path));
  if (!page)
    return (
      <Missing title={t("Page not found")} href="/manual">
        {t("Read the manual")}
      </Missing>
    );
  return (
    <div className="stack">
      {language !== "en" && <p className="note">{t("The manual is in English only.")}</p>}
      <Answer of={answer} height="36rem">
        {(text) => <ManualPage key={page.path} {...page} text={text} />}
      </Answer>
    </div>
  );
}

/**
 * `path` is relative to docs/. The page opens at the section that its address names, or else at `section`. A link
 * to a page that the app does not include is shown as plain text.
 */
export function ManualPage({ path, section, text }: { path: string; section: string; text: string }) {
  const named = useSection();
  useEffect(() => {
    if (text !== "") (document.getElementById(named) ?? document.getElementById(section))?.scrollIntoView();
  }, [named, section, text]);
  const resolve = (href: string) => {
    const { pathname, hash } = new URL(href, `file://${path}`);
    return loaderOf(pathname) && `/manual${pathname.replace(/\.md$/, "")}${hash}`;
  };
  return (
    <article lang="en" className="manual">
      <Markdown text={text.replace(LEFT_OUT, "")} resolve={resolve} />
    </article>
  );
}
