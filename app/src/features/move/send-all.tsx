import { bankBalances, gasPrices, send } from "mars-sdk";
import { Link } from "wouter-preact";
import { formatAmount } from "../../actions/preview";
import { sweep } from "../../actions/sweep";
import { t } from "../../i18n";
import { useBalances } from "../../portfolio/use-balances";
import { useAnswer, useApp, useLoad, useProgress } from "../../state/hooks";
import { addressOf, type Passkey } from "../../wallet/passkey/store";
import { arrivalLink } from "../../wallet/passkey/succession";
import { busy } from "../../wallet/transactions";
import { Answer, mapAnswer, together } from "../figures/answer";
import { ActionButton } from "../forms/action-button";
import { Sums } from "../forms/sums";
import { useDebt } from "./old-debt";
import { SwitchWallet } from "./switch-wallet";

/** In milliseconds. */
const PRICES_EVERY = 30_000;

/** Sends every listed asset on this chain in one transaction. */
export function SendAll({ from, to, place }: { from: string; to: Passkey; place: string }) {
  const { live, network } = useApp();
  const recipient = addressOf(to);
  const isSending = busy(useProgress(place));
  const split = mapAnswer(
    together(
      useBalances(from),
      useAnswer(bankBalances(from, network)),
      useLoad(["gas prices"], () => gasPrices(live, network), { every: PRICES_EVERY }),
    ),
    (state) => sweep(network, ...state),
  );
  const isDone = split.value?.moves.length === 0;
  const debt = useDebt(from);
  const facts = [
    { name: t("New wallet"), value: t("Wallet {tag}", { tag: to.tag }) },
    { name: t("Goes to"), value: recipient },
    ...(debt === undefined ? [] : [{ name: t("The old wallet still owes"), value: debt }]),
  ];
  return (
    <>
      <p>
        {t("New wallet")}: <b>{t("Wallet {tag}", { tag: to.tag })}</b>
      </p>
      <p className="address">{recipient}</p>
      <Answer of={split}>
        {({ moves, keeps }) => (
          <>
            {isDone ? (
              <b>{t("There is no balance left to move.")}</b>
            ) : (
              <Sums label={t("You send")} of={moves} />
            )}
            {keeps && (
              <p className="dim small">
                {t("The old wallet keeps {amount} to pay its network fees.", { amount: formatAmount(keeps) })}
              </p>
            )}
            <p className="note warn">
              {t(
                "Stakes, loans and shops do not move. Read “What stays behind” below, and repay any loans first.",
              )}
            </p>
            {!isDone && (
              <ActionButton
                place={place}
                statusElsewhere
                calls={moves.map((each) => send(recipient, each))}
                review={{ payLabel: t("You send"), pays: moves, gets: [], facts }}
              >
                {t("Move my money")}
              </ActionButton>
            )}
          </>
        )}
      </Answer>
      {!isSending && (
        <>
          <SwitchWallet
            to={to}
            href={arrivalLink(recipient)}
            className={isDone ? "button main" : "button quiet"}
          >
            {t("Open the new wallet")}
          </SwitchWallet>
          {/* One asset that its issuer has frozen would hold up all the others. */}
          <Link href={`/send?to=${recipient}`}>{t("Send one asset at a time")}</Link>
        </>
      )}
    </>
  );
}
