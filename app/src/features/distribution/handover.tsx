// Hands all vesting XMS of an account to another one, which has to accept it.

import { useState } from "preact/compat";
import { vests, xmsClaim } from "../../actions/claim";
import { rich, t } from "../../i18n";
import { formatExact } from "../../money/amount";
import { useAnswer, useApp } from "../../state/hooks";
import { Answer } from "../figures/answer";
import { ActionButton } from "../forms/action-button";
import { AddressField, useAddress } from "../forms/address-field";
import { AddressForm } from "../forms/address-form";

export function Offer({ to, amount }: { to: string | undefined; amount: bigint }) {
  const { network } = useApp();
  const contract = network.address("vesting");
  if (to !== undefined) {
    return (
      <section className="stack">
        <p>
          {rich("You offered all of it to <address>{to}</address>, which can accept it on this page.", {
            to,
          })}
        </p>
        <ActionButton place="offer" quiet review="none" calls={[{ contract, msg: { offer: {} } }]}>
          {t("Withdraw the offer")}
        </ActionButton>
      </section>
    );
  }
  return (
    <details>
      <summary>{t("Hand it over to another account")}</summary>
      <p className="dim">
        {t(
          "The other account receives all of it, vested or not, along with its votes. It has 30 days to accept, and cannot accept while your vesting balance is higher than it is now.",
        )}
      </p>
      <AddressForm
        label={t("Recipient address")}
        place="offer"
        gives={[{ asset: network.asset("XMS"), amount }]}
        calls={(to) => [{ contract, msg: { offer: { to } } }]}
      >
        {t("Offer")}
      </AddressForm>
    </details>
  );
}

/** Finds an offer by the account that made it. */
export function Accept({ you }: { you: string }) {
  const { network } = useApp();
  const [typed, type] = useState("");
  const checked = useAddress(typed, "lookup");
  const from = checked.address;
  const offer = useAnswer(from ? network.query("vesting", { account: { address: from } }) : undefined);
  return (
    <details>
      <summary>{t("Accept the vesting XMS of another account")}</summary>
      <AddressField
        plain
        label={t("Address of the other account")}
        value={typed}
        type={type}
        checked={checked}
      />
      {from && (
        <Answer of={offer} height="3rem">
          {({ offered_to, claimable, locked }) =>
            offered_to === you ? (
              <ActionButton
                place="accept"
                statusElsewhere
                quiet
                review={xmsClaim(
                  network,
                  BigInt(claimable) + BigInt(locked),
                  { name: t("Sender"), value: from },
                  vests(`${formatExact(BigInt(locked), 6)} XMS`),
                )}
                calls={[{ contract: network.address("vesting"), msg: { accept: { from } } }]}
              >
                {t("Accept {amount} XMS", { amount: formatExact(BigInt(claimable) + BigInt(locked), 6) })}
              </ActionButton>
            ) : (
              <p className="dim">{t("This account has not offered you anything.")}</p>
            )
          }
        </Answer>
      )}
    </details>
  );
}
