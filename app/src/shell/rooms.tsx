import { Link } from "wouter-preact";

import { t } from "../i18n";
import type { Group, PageEntry } from "../navigation";
import { useConnected } from "../state/hooks";
import { useIdlePages } from "./use-idle-pages";

const GROUPS: Record<Group, string> = {
  money: t("Pay and transfer"),
  earn: t("Earn"),
  learn: t("Look inside"),
};

/** The pages that are not in the main navigation, with what each of them offers. */
export default function Rooms({ pages, chosen }: { pages: PageEntry[]; chosen: () => void }) {
  const connected = useConnected();
  const idle = useIdlePages();
  return (
    <div className="rooms">
      {Object.entries(GROUPS).map(([group, title]) => (
        <section key={group}>
          <h3>{title}</h3>
          {pages
            .filter(
              (page) => page.group === group && (connected || !page.connected) && !idle.includes(page.path),
            )
            .map(({ path, name, about }) => (
              <Link key={path} href={path} onClick={chosen}>
                <b>{name}</b> <span className="dim small">{about}</span>
              </Link>
            ))}
        </section>
      ))}
    </div>
  );
}
