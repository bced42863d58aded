import type { Raise } from "mars-sdk/signing";
import { formatAmount } from "../../actions/preview";
import { t } from "../../i18n";
import { useTask } from "../../ui/use-task";

/** Offers to sign a waiting transaction again, at a higher fee. */
export default function RaiseFee({ raise }: { raise: Raise }) {
  const { busy, error, run } = useTask(raise.accept);
  return (
    <div className="note warn">
      <b>{t("Blocks are full, and the network fee has risen.")}</b>{" "}
      {error !== undefined
        ? t("The fee was not raised. Your transaction is still waiting.")
        : t("You can wait, or sign again with a higher fee. Your transaction cannot go through twice.")}
      <div className="row">
        <button type="button" className="button quiet" disabled={busy} onClick={run}>
          {t("Raise the fee to {fee}", { fee: formatAmount(raise.fee) })}
        </button>
      </div>
    </div>
  );
}
