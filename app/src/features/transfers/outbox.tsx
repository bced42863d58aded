import { bankBalances } from "mars-sdk";
import { claimTerms } from "../../actions/claim";

import { formatAmount } from "../../actions/preview";
import { rich, t } from "../../i18n";
import { useAccount, useAnswer, useApp } from "../../state/hooks";
import { ActionButton, ActionStatus } from "../forms/lazy-action";

/** Results of the gateway that could not be delivered to another chain, and came back. */
export function Outbox() {
  const { network } = useApp();
  const account = useAccount();
  const outbox = useAnswer(
    account &&
      network.query("gateway", {
        outbox: { owner: account.address },
      }),
  ).value;
  const coins = useAnswer(outbox?.exists ? bankBalances(outbox.address, network) : undefined).value ?? [];
  const refunds = [...coins]
    .map(([denom, amount]) => ({ denom, amount, asset: network.assetOfCoin(denom) }))
    // Anybody can send worthless coins there.
    .filter(({ asset }) => network.knownAsset(asset.id));
  const amount = refunds.map(formatAmount).join(" + ");
  return (
    <>
      {outbox && refunds.length > 0 && (
        <section className="stack narrow">
          <p className="note">
            {rich(
              "<b>{amount} came back from another chain.</b> Withdraw it to your address here, or wait for a keeper to do that for free.",
              { amount },
            )}
          </p>
          <ActionButton
            place="outbox"
            statusElsewhere
            quiet
            review={claimTerms(refunds)}
            calls={refunds.map(({ denom }) => ({
              contract: outbox.address,
              msg: { withdraw: { denom } },
            }))}
          >
            {t("Withdraw {amount}", { amount })}
          </ActionButton>
        </section>
      )}
      <ActionStatus place="outbox" />
    </>
  );
}
