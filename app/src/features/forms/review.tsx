import type { Calls } from "mars-sdk";
import { type ReactNode, useEffect, useState } from "preact/compat";
import type { Terms } from "../../actions/exchange";
import { formatAmount } from "../../actions/preview";
import { isRequoted, mayStrand, withEscrowNews } from "../../actions/requote";
import { listOf, t } from "../../i18n";
import { Row } from "../../ui/row";
import { Sheet } from "../../ui/sheet";
import { loadSendingCode } from "../../wallet/sending-code";
import { busy, type Confirmed, type Progress } from "../../wallet/transactions";
import { useFreezes } from "../treasury/use-freezes";
import { NetworkFee, useRehearsal } from "./network-fee";
import { Sums } from "./sums";
import { useConsent, Warning } from "./warning";

export type Signable = Terms & { calls: Calls };

/** The gas price on display is the one that gets signed, so it must be recent; in milliseconds. */
const FEE_REFRESH = 5_000;
const FREEZE_REFRESH = 5_000;

type Props = {
  /** Names the action if its terms do not. */
  action?: ReactNode;
  /** The terms as of the newest block, unless the action has become impossible. */
  current: Signable | undefined;
  /** Whether the warning of `current` was accepted in the form. */
  consented: boolean;
  confirm: (confirmed: Confirmed) => void;
  close: () => void;
};

/** The account whose review is open. It closes when another tab sends from the same place, as Confirm would do nothing. */
export function useReviewer(step: Progress | undefined) {
  const [reviewer, setReviewer] = useState<string>();
  if (reviewer !== undefined && busy(step)) setReviewer(undefined);
  return [reviewer, setReviewer] as const;
}

/** The last look before the wallet opens. Its figures stand still, and they are what gets signed. */
export function Review({ action, current, consented, confirm, close }: Props) {
  const [held, show] = useState(current);
  const shown = held && current ? withEscrowNews(held, current) : held;
  if (shown !== held) show(shown);
  const [title] = useState(action);
  const [agreed, agree] = useConsent(shown?.warning, consented);
  const rehearsal = useRehearsal(shown?.calls, { every: FEE_REFRESH, memo: shown?.memo });
  // The form shares these answers, so a new freeze comes back as a warning of `current`.
  useFreezes(shown?.vouchers ?? [], FREEZE_REFRESH);
  // Otherwise it would be fetched between Confirm and the wallet's prompt.
  useEffect(() => void loadSendingCode(), []);
  if (shown === undefined) return null;
  const messages = ({ calls }: Signable) => JSON.stringify(typeof calls === "function" ? calls(0) : calls);
  const changed =
    current !== undefined &&
    (isRequoted(shown, current) ||
      (rehearsal.failure !== undefined && messages(shown) !== messages(current)));
  const isTrade = Boolean(shown.valued || shown.deal);
  const ready = current !== undefined && agreed && !changed && !rehearsal.pending && !rehearsal.failure;
  return (
    <Sheet title={t("Review")} close={close}>
      {title && <h3>{title}</h3>}
      {shown.picture && <img className="picture" src={shown.picture} alt="" width="144" height="144" />}
      <Sums
        label={shown.payLabel ?? t("You pay")}
        of={shown.pays}
        sold={isTrade && shown.gets[0]?.asset.symbol !== "USDM"}
      />
      <Sums label={shown.getLabel ?? t("You get")} of={shown.gets} />
      <div className="says">
        <dl className="facts-list">
          {shown.facts.map(({ name, value }) => (
            <Row key={name} name={name} value={value} />
          ))}
        </dl>
        {!changed && <NetworkFee of={rehearsal} terms={shown} />}
        <Warning of={shown} verb={t("Continue")} agreed={agreed} agree={agree} />
      </div>
      <div className="sheet-foot stack">
        {current === undefined && (
          <p className="note bad" role="alert">
            {t("This is not possible at the moment. Close the review to see why.")}
          </p>
        )}
        {mayStrand(shown) && !agreed && !changed && (
          <p className="note warn" role="alert">
            {t("The coin may not be able to return to its issuer. To continue, accept the warning above.")}
          </p>
        )}
        {changed && (
          <div className="note warn" role="alert">
            <b>{t("The quote has changed.")}</b>
            {current.gets.length > 0 &&
              current.pays.length > 0 &&
              t("You would get {gets} for {pays}.", {
                gets: listOf(current.gets.map(formatAmount)),
                pays: listOf(current.pays.map(formatAmount)),
              })}
            <div className="row">
              <button
                type="button"
                className="button quiet"
                onClick={() => {
                  show(current);
                  agree(false);
                }}
              >
                {t("Review the new quote")}
              </button>
            </div>
          </div>
        )}
        <button
          type="button"
          className="button main"
          disabled={!ready}
          onClick={() => {
            close();
            const { calls, memo, pays, gets } = shown;
            confirm({ calls, memo, prices: rehearsal.prices, amounts: pays.length > 0 ? pays : gets });
          }}
        >
          {t("Confirm")}
        </button>
      </div>
    </Sheet>
  );
}
