import { showRemoteAddress } from "mars-sdk/hyperlane";
import { chainName } from "../../chain/name";
import { located } from "../../chain/reach";
import type { ReturnQuote } from "../../hyperlane/return";
import { formatGasCoin, remoteUsdm, returnTerms } from "../../hyperlane/words";
import { t } from "../../i18n";
import { useApp } from "../../state/hooks";
import { Row } from "../../ui/row";
import { Sheet } from "../../ui/sheet";
import { Sums } from "../forms/sums";
import { useConsent, Warning } from "../forms/warning";

type Props = { quote: ReturnQuote; confirm: () => void; close: () => void };

/** The last look before the wallet opens. Its figures stand still, and they are what gets signed. */
export function ReturnReview({ quote: { route, supply, request, transaction }, confirm, close }: Props) {
  const { network } = useApp();
  const { amount, from, recipient } = request;
  const terms = returnTerms(route, amount, supply);
  const [agreed, agree] = useConsent(terms.warning);
  return (
    <Sheet title={t("Review")} close={close}>
      <Sums label={t("You send")} of={[{ asset: remoteUsdm(network, route), amount }]} />
      <Sums label={t("You get")} of={[{ asset: located(network, network.asset("USDM")), amount }]} />
      <div className="says">
        <dl className="facts-list">
          <Row name={t("Comes from")} value={showRemoteAddress(from)} />
          <Row name={t("Goes to")} value={`${recipient} (${chainName(network)})`} />
          <Row name={t("Arrives")} value={terms.arrives} />
          <Row name={t("Delivery fee")} value={formatGasCoin(route, BigInt(transaction.value))} />
          <Row name={t("Network fee")} value={t("Shown in your wallet")} />
        </dl>
        <p className="dim">{t("There are no refunds.")}</p>
        <Warning of={terms} verb={t("Continue")} agreed={agreed} agree={agree} />
      </div>
      <div className="sheet-foot stack">
        <button type="button" className="button main" disabled={!agreed} onClick={confirm}>
          {t("Confirm")}
        </button>
      </div>
    </Sheet>
  );
}
