import { Link } from "wouter";

import { PAGES } from "../navigation";
import { useApp, useOpenPages } from "../state/hooks";

/** The pages that are not in the main navigation, with what each of them offers. */
export function Rooms({ chosen }: { chosen?: () => void }) {
  const { network } = useApp();
  const pages = useOpenPages(PAGES).filter(
    ({ about, needs }) => about !== undefined && (needs === undefined || network.has(needs)),
  );
  return (
    <ul className="rooms">
      {pages.map(({ path, name, about }) => (
        <li key={path}>
          <Link href={path} onClick={() => chosen?.()}>
            <b>{name}</b>
          </Link>
          <p className="dim">{about}</p>
        </li>
      ))}
    </ul>
  );
}
