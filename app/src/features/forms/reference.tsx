import { Link } from "wouter";
import { useApp } from "../../state/hooks";

/** A link to the transaction, or its hash if it is on another chain, for which the app has no page. */
export function Reference({ hash, children }: { hash: string; children: string }) {
  const home = useApp().home === undefined;
  return home ? <Link href={`/tx/${hash}`}>{children}</Link> : <span className="address">{hash}</span>;
}
