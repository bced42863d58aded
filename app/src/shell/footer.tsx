import type { NetworkFile } from "mars-sdk";
import { useEffect } from "preact/compat";
import { Link } from "wouter-preact";
import { version } from "../../../sdk/package.json";
import { chainName } from "../chain/name";
import { t } from "../i18n";
import { chooseLanguage, LANGUAGES, language } from "../i18n/language";
import type { PageEntry } from "../navigation";
import { useApp, useStore, useTestChain } from "../state/hooks";
import { deviceStore, watchStorage } from "../state/storage";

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
      <Provenance file={network.file} />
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

/** Fields of the chain registry that operators write by hand, and that nothing has checked. */
type Described = { website?: unknown; codebase?: { git_repo?: unknown } | null };

/** Who runs the app, and which code it is. */
export function Provenance({ file }: { file: NetworkFile & Described }) {
  const [site, source] = [file.website, file.codebase?.git_repo].map(webUrl);
  return (
    <div>
      {site ? (
        <a href={site.href} target="_blank" rel="noreferrer">
          {t("Operator: {host}", { host: site.host })}
        </a>
      ) : (
        <span>{t("Operator not named")}</span>
      )}
      {source ? (
        <a href={source.href} target="_blank" rel="noreferrer">
          {t("Source code")}
        </a>
      ) : (
        <span>{t("Source code not linked")}</span>
      )}
      <span>{t("App version {version}", { version })}</span>
    </div>
  );
}

function webUrl(text: unknown): URL | undefined {
  try {
    const url = new URL(String(text));
    return /^https?:$/.test(url.protocol) ? url : undefined;
  } catch {
    return undefined;
  }
}

const THEMES: Record<string, { name: string; next: string }> = {
  auto: { name: t("Theme: auto"), next: "dark" },
  dark: { name: t("Theme: dark"), next: "light" },
  light: { name: t("Theme: light"), next: "auto" },
};

function Theme() {
  const theme = useStore(watchStorage, () => deviceStore.getItem("mars.theme") ?? "auto");
  useEffect(() => {
    document.documentElement.dataset.theme = theme;
  }, [theme]);
  return (
    <button
      type="button"
      className="plain"
      onClick={() => deviceStore.setItem("mars.theme", THEMES[theme]?.next ?? "auto")}
    >
      {THEMES[theme]?.name ?? theme}
    </button>
  );
}
