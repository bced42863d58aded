import { useEffect, useState } from "react";
import { Link } from "wouter";
import { t } from "../i18n";
import { chooseLanguage, LANGUAGES, language } from "../i18n/language";
import type { PageEntry } from "../navigation";
import { useLive, useOpenPages, useTestChain } from "../state/hooks";

export function Footer({ pages }: { pages: PageEntry[] }) {
  const { chainId } = useLive();
  const test = useTestChain();
  const linked = useOpenPages(pages).filter(
    ({ footer }) => footer === true || (footer === "test chain" && test),
  );
  return (
    <footer>
      <div>
        {linked.map(({ path, name }) => (
          <Link key={path} href={path}>
            {name}
          </Link>
        ))}
      </div>
      <div>
        <span>{chainId}</span>
        <span>{t("Not audited")}</span>
        {language !== "en" && <span>{t("Machine-translated. If in doubt, read the English text.")}</span>}
        <select
          aria-label={t("Language")}
          value={language}
          onChange={(event) => chooseLanguage(event.target.value)}
        >
          {Object.entries(LANGUAGES).map(([code, name]) => (
            <option key={code} value={code} lang={code}>
              {name}
            </option>
          ))}
        </select>
        <Theme />
      </div>
    </footer>
  );
}

const THEMES: Record<string, { name: string; next: string }> = {
  auto: { name: t("Theme: auto"), next: "dark" },
  dark: { name: t("Theme: dark"), next: "light" },
  light: { name: t("Theme: light"), next: "auto" },
};

function Theme() {
  const [theme, set] = useState(() => localStorage.getItem("mars.theme") ?? "auto");
  useEffect(() => {
    document.documentElement.dataset.theme = theme;
    localStorage.setItem("mars.theme", theme);
  }, [theme]);
  return (
    <button type="button" className="plain" onClick={() => set(THEMES[theme]?.next ?? "auto")}>
      {THEMES[theme]?.name ?? theme}
    </button>
  );
}
