import { Link, useLocation } from "wouter-preact";
import { t } from "../i18n";
import type { PageEntry } from "../navigation";
import { useAccount } from "../state/hooks";
import { useNarrow } from "../state/use-narrow";
import { Icon } from "../ui/marks";

const DESKTOP = ["/", "/mint", "/notes", "/stake", "/dao"];
const PHONE = ["/", "/pay", "/mint", "/portfolio"];

/** The links of the main navigation. */
export function MainTabs({ pages }: { pages: PageEntry[] }) {
  const [path] = useLocation();
  const narrow = useNarrow();
  const connected = useAccount() !== undefined;
  const at = path.replace(/^\/(swap|gateway)/, "/mint");
  const pageAt = (href: string) => pages.find((page) => page.path === href);
  /** The page that `/` shows. */
  const home =
    connected && narrow
      ? { path: "/", icon: "wallet" as const, name: t("Wallet") }
      : pageAt(connected ? "/portfolio" : "/overview");
  return (narrow ? PHONE : DESKTOP).filter(pageAt).map((href) => {
    const page = href === "/" ? home : pageAt(href);
    const here = href === "/" ? at === "/" || at === page?.path : at.startsWith(href);
    return (
      <Link key={href} href={href} aria-current={here ? "page" : undefined}>
        <Icon name={page?.icon ?? "overview"} />
        <span>{href === "/pay" ? t("Pay") : page?.name}</span>
      </Link>
    );
  });
}
