import { useParams } from "wouter";
import { t } from "../i18n";
import { language } from "../i18n/language";
import { Answer } from "../ui/answer";
import { useLoad, useTitle } from "../ui/hooks";
import { Markdown } from "../ui/markdown";
import { Missing } from "../ui/missing";

const PAGES = import.meta.glob<string>(
  ["../../../docs/operate/{web-app,transactions}.md", "../../../docs/protocol/*.md"],
  {
    import: "default",
    query: "?raw",
  },
);
const loaderOf = (path: string) => PAGES[`../../../docs${path}`];

/** Pictures of the app are of no use within it, and comments are for the manual's own tools. */
const LEFT_OUT = /^!\[.*$|<!--[\s\S]*?-->/gm;

/** The manual of the app and of the protocol, which the app carries with it. */
export default function Manual() {
  useTitle(t("Manual"));
  const { folder = "operate", page = "web-app" } = useParams<{ folder?: string; page?: string }>();
  const path = `/${folder}/${page}.md`;
  const answer = useLoad(["manual", path], loaderOf(path));
  if (!loaderOf(path))
    return (
      <Missing title={t("Page not found")} href="/manual">
        {t("Read the manual")}
      </Missing>
    );
  const resolve = (href: string) => {
    const { pathname } = new URL(href, location.origin + path);
    return loaderOf(pathname) && `/manual${pathname.replace(/\.md$/, "")}`;
  };
  return (
    <div className="stack">
      {language !== "en" && <p className="note">{t("The manual is in English only.")}</p>}
      <Answer of={answer} height="36rem">
        {(text) => (
          <article lang="en">
            <Markdown text={text.replace(LEFT_OUT, "")} level={1} resolve={resolve} />
          </article>
        )}
      </Answer>
    </div>
  );
}
