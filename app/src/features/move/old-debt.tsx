import { Link } from "wouter-preact";
import { usdm } from "../../actions/preview";
import { t } from "../../i18n";
import { useNow } from "../../state/hooks";
import { alertsOf } from "../loans/loan-card";
import { useLoanPositions } from "../loans/use-loan-positions";
import { useLoans } from "../loans/use-notes";

/** What the account owes on all its loans, unless that is nothing or unknown. */
export function useDebt(address: string): string | undefined {
  const due = useLoans(address).value?.reduce((sum, { owed }) => sum + BigInt(owed.due), 0n);
  return due ? usdm.debt(due) : undefined;
}

/** Loans do not move, so the new wallet shows the warnings of those at the old `address`. `href` leads back to it. */
export default function OldDebt({ address, href }: { address: string; href: string }) {
  const now = useNow();
  const amount = useDebt(address);
  const { value: positions = [], error } = useLoanPositions(address);
  if (amount === undefined && error === undefined) return null;
  return (
    <div className="band" role="status">
      {amount !== undefined && <b>{t("Your old wallet still owes {amount}.", { amount })}</b>}
      {error !== undefined && <p>{t("Your old wallet could not be checked for loans.")}</p>}
      {positions
        .flatMap((each) => alertsOf(each, now))
        .map(({ text }) => (
          <p key={text}>{text}</p>
        ))}{" "}
      <Link href={href}>{t("Open the old wallet")}</Link>
    </div>
  );
}
