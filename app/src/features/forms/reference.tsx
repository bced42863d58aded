import { Link } from "wouter-preact";
import { t } from "../../i18n";
import { useApp } from "../../state/hooks";
import { CopyButton } from "../../ui/copy-button";

/** A link to the transaction, or its hash if it is on another chain, for which the app has no page. */
export function Reference({ hash, children }: { hash: string; children: string }) {
  const home = useApp().home === undefined;
  return home ? (
    <Link href={`/tx/${hash}`}>{children}</Link>
  ) : (
    <CopyButton text={hash}>{t("Copy the transaction hash")}</CopyButton>
  );
}
