import { useEffect, useState } from "preact/compat";
import { Link } from "wouter-preact";
import { chainName } from "../chain/name";
import { t } from "../i18n";
import { chooseLanguage, LANGUAGES, language } from "../i18n/language";
import type { PageEntry } from "../navigation";
import { useApp, useTestChain } from "../state/hooks";
import { deviceStore } from "../state/storage";

export function Footer({ pages }: { pages: PageEntry[] }) {
  const { network } = useApp();
  const test = useTestChain();
  const linked = pages.filter(({ footer }) => footer === true || (footer === "test chain" && test));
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
        <span>{`${chainName(network)} (${network.file.chain_id})`}</span>
        <span>{t("Not audited")}</span>
        {language !== "en" && <span>{t("Machine-translated. If in doubt, read the English text.")}</span>}
        <select
          aria-label={t("Language")}
          value={language}
          onChange={(event) => chooseLanguage(event.currentTarget.value)}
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
  const [theme, set] = useState(() => deviceStore.getItem("mars.theme") ?? "auto");
  useEffect(() => {
    document.documentElement.dataset.theme = theme;
    deviceStore.setItem("mars.theme", theme);
  }, [theme]);
  return (
    <button type="button" className="plain" onClick={() => set(THEMES[theme]?.next ?? "auto")}>
      {THEMES[theme]?.name ?? theme}
    </button>
  );
}
