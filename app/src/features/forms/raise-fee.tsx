import type { Raise } from "mars-sdk/signing";
import { useState } from "preact/compat";

import { formatAmount } from "../../actions/preview";
import { t } from "../../i18n";

/** Offers to sign a waiting transaction again, at a higher fee. */
export default function RaiseFee({ raise }: { raise: Raise }) {
  const [state, setState] = useState<"signing" | "failed">();
  const accept = () => {
    setState("signing");
    raise.accept().then(
      () => setState(undefined),
      () => setState("failed"),
    );
  };
  return (
    <div className="note warn">
      <b>{t("Blocks are full, and the network fee has risen.")}</b>{" "}
      {state === "failed"
        ? t("The fee was not raised. Your transaction is still waiting.")
        : t("You can wait, or sign again with a higher fee. Your transaction cannot go through twice.")}
      <div className="row">
        <button type="button" className="button quiet" disabled={state === "signing"} onClick={accept}>
          {t("Raise the fee to {fee}", { fee: formatAmount(raise.fee) })}
        </button>
      </div>
    </div>
  );
}
