import { allOwed } from "mars-sdk";
import { claimTerms } from "../../actions/claim";
import { formatAmount } from "../../actions/preview";
import { rich, t } from "../../i18n";
import { useAccount, useAnswers, useApp } from "../../state/hooks";
import { ActionButton, ActionStatus } from "../forms/action-button";

/** Refunds of this account that could not be paid. */
export function OwedRefunds({ tokens }: { tokens: string[] }) {
  const { network } = useApp();
  const owner = useAccount()?.address;
  const lists = useAnswers(owner === undefined ? [] : tokens.map((token) => allOwed(network, token)));
  const owed = tokens.flatMap((token, at) => {
    const units = BigInt(lists[at]?.value?.owed.find((entry) => entry.owner === owner)?.amount ?? 0);
    return units > 0n ? { token, units } : [];
  });
  return (
    <>
      {owed.map(({ token, units }) => {
        const refund = { asset: network.assetOf({ cw20: token }), amount: units };
        const amount = formatAmount(refund);
        return (
          <section key={token} className="stack">
            <p className="note">
              {rich(
                "<b>{amount} are owed to you.</b> A transfer did not arrive, and its refund could not be paid at once.",
                { amount },
              )}
            </p>
            <ActionButton
              place="claim refund"
              statusElsewhere
              quiet
              review={claimTerms([refund])}
              calls={[{ contract: network.address("bridge"), msg: { claim: { token } } }]}
            >
              {t("Claim {amount}", { amount })}
            </ActionButton>
          </section>
        );
      })}
      <ActionStatus place="claim refund" />
    </>
  );
}
