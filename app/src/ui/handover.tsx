// Hands all vesting XMS of an account to another one, which has to accept it.

import { useId, useState } from "react";

import { format } from "../money/amount";
import { ActionButton } from "./action-button";
import { AddressForm } from "./address-form";
import { Answer } from "./answer";
import { useAnswer, useApp } from "./hooks";

export function Offer({ to }: { to: string | undefined }) {
  const contract = useApp().network.address("vesting");
  if (to !== undefined) {
    return (
      <section className="stack">
        <p>
          You offered all of it to <span className="address">{to}</span>, which can accept it on this page.
        </p>
        <ActionButton place="offer" quiet calls={[{ contract, msg: { offer: {} } }]}>
          Withdraw the offer
        </ActionButton>
      </section>
    );
  }
  return (
    <details>
      <summary>Hand it over to another account</summary>
      <p className="dim">
        The other account gets all of it, released or not, with its votes. It has 30 days to accept, and
        cannot while you have more here than you do now.
      </p>
      <AddressForm
        label="Address that gets it"
        place="offer"
        calls={(to) => [{ contract, msg: { offer: { to } } }]}
      >
        Offer
      </AddressForm>
    </details>
  );
}

/** Finds an offer by the account that made it. */
export function Accept({ you }: { you: string }) {
  const { network } = useApp();
  const id = useId();
  const [from, type] = useState("");
  const named = network.isAddress(from) && from !== you;
  const offer = useAnswer(named ? network.query("vesting", { account: { address: from } }) : undefined);
  return (
    <details>
      <summary>Accept the vesting XMS of another account</summary>
      <div className="input">
        <label htmlFor={id}>Address of the other account</label>
        <input id={id} value={from} onChange={(event) => type(event.target.value.trim())} />
      </div>
      {named && (
        <Answer of={offer} height="3rem">
          {({ offered_to, claimable, locked }) =>
            offered_to === you ? (
              <ActionButton
                place="accept"
                statusElsewhere
                quiet
                calls={[{ contract: network.address("vesting"), msg: { accept: { from } } }]}
              >
                Accept {format(BigInt(claimable) + BigInt(locked), 6)} XMS
              </ActionButton>
            ) : (
              <p className="dim">This account has not offered you anything.</p>
            )
          }
        </Answer>
      )}
    </details>
  );
}
