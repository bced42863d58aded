import { useEffect } from "preact/compat";
import { useParams } from "wouter-preact";
import { useLocationProperty } from "wouter-preact/use-browser-location";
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
    "../../../docs/reference/{glossary,parameters}.md",
  ],
  {
    import: "default",
    query: "?raw",
  },
);
const loaderOf = (path: string) => PAGES[`../../../docs${path}`];

/** Pictures of the app are of no use within it, and comments and anchors are for the manual's own tools. */
const LEFT_OUT = /^!\[[^\]]*\].*$|<!--[\s\S]*?-->|^<a id=.*$/gm;

const useSection = (): string =>
  useLocationProperty(
    () => location.hash.slice(1),
    () => "",
  );

/** The manual of the app and of the protocol, which the app carries with it. */
export default function Manual() {
  useTitle(t("Manual"));
  const name = useParams<{ "*"?: string }>()["*"]?.replace(/\/$/, "") || "guides/web-app";
  const path = `/${name}.md`;
  const load = loaderOf(path);
  const answer = useLoad(["manual", path], load);
  if (!load)
    return (
      <Missing title={t("Page not found")} href="/manual">
        {t("Read the manual")}
      </Missing>
    );
  return (
    <div className="stack">
      {language !== "en" && <p className="note">{t("The manual is in English only.")}</p>}
      <Answer of={answer} height="36rem">
        {(text) => <ManualPage key={path} path={path} text={text} />}
      </Answer>
    </div>
  );
}

/**
 * `path` is relative to docs/. The page opens at the section that its address names. A link to a page that
 * the app does not include is shown as plain text.
 */
export function ManualPage({ path, text }: { path: string; text: string }) {
  const section = useSection();
  useEffect(() => {
    if (text !== "") document.getElementById(section)?.scrollIntoView();
  }, [section, text]);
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
