import type { Recipient } from "mars-sdk";
import { lossWarning } from "../../actions/loss";
import { t } from "../../i18n";
import { type Reading, recipientsIn } from "../../proposal/read";
import { quote } from "../../proposal/text";
import { useApp } from "../../state/hooks";
import { useLoss } from "../../state/use-loss";

/** Warns of each recipient of these messages that would lose what it gets, or might. */
export function RecipientWarnings({ of }: { of: Reading[] }) {
  const { recipients, unread } = recipientsIn(of);
  // A message that cannot be decoded says so itself.
  const isPartial = unread && !of.every(({ undecoded }) => undecoded);
  return (
    <>
      {recipients.map((each) => (
        <Warning key={`${each.role} ${each.address}`} {...each} />
      ))}
      {isPartial && <p className="note bad">{t("The app cannot check every recipient of this message.")}</p>}
    </>
  );
}

function Warning({ address, role }: Recipient) {
  const { loss, state } = useLoss(useApp(), address, role);
  const warning = state === "failed" ? t("The app cannot check this recipient.") : loss && lossWarning(loss);
  if (warning === undefined) return null;
  return (
    <p className="note bad">
      <code className="address">{quote(address)}</code> {warning}
    </p>
  );
}
