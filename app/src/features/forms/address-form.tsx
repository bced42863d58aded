import type { AssetAmount, Call } from "mars-sdk";
import { type ReactNode, useId, useState } from "preact/compat";
import { lossWarning } from "../../actions/loss";
import { t } from "../../i18n";
import { useApp } from "../../state/hooks";
import { ActionButton } from "./action-button";

type Props = {
  label: string;
  /** Identifies the transaction, as for `ActionButton`. */
  place: string;
  calls: (address: string) => Call[];
  /** What the account gets from the sender. */
  gives?: AssetAmount[];
  /** Text of the button. */
  children: ReactNode;
};

/** Sends a transaction that names an account. */
export function AddressForm({ label, place, calls, gives = [], children }: Props) {
  const { network } = useApp();
  const id = useId();
  const [typed, type] = useState("");
  const loss = lossWarning(network, typed);
  return (
    <div className="input">
      <label htmlFor={id}>{label}</label>
      <input id={id} value={typed} onChange={(event) => type(event.currentTarget.value.trim())} />
      {loss && <p className="note bad">{loss}</p>}
      <ActionButton
        place={place}
        quiet
        disabled={!network.isAddress(typed) || loss !== undefined}
        calls={calls(typed)}
        review={{ payLabel: t("You send"), pays: gives, gets: [], facts: [{ name: label, value: typed }] }}
      >
        {children}
      </ActionButton>
    </div>
  );
}
