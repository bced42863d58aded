import { Link, useParams } from "wouter-preact";

/** The number in the address of a page. Anything else is 0, which no pool or proposal has. */
export function usePageNumber(): number {
  const { id } = useParams<{ id: string }>();
  return /^\d{1,9}$/.test(id) ? Number(id) : 0;
}

type Props = { title: string; detail?: string | false; href: string; children: string };

/** A page about something that does not exist, with a way on. */
export const Missing = ({ title, detail, href, children }: Props) => (
  <>
    <h1>{title}</h1>
    {detail && <p className="more">{detail}</p>}
    <p className="more">
      <Link href={href}>{children}</Link>
    </p>
  </>
);
