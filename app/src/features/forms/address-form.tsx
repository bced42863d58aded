import type { AssetAmount, Call } from "mars-sdk";
import { type ReactNode, useState } from "preact/compat";
import { t } from "../../i18n";
import { ActionButton } from "./action-button";
import { AddressField, useAddress } from "./address-field";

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
  const [typed, type] = useState("");
  const checked = useAddress(typed, "holder");
  const { address = "" } = checked;
  return (
    <div className="input">
      <AddressField label={label} value={typed} type={type} checked={checked} plain />
      <ActionButton
        place={place}
        quiet
        disabled={address === ""}
        calls={calls(address)}
        review={{ payLabel: t("You send"), pays: gives, gets: [], facts: [{ name: label, value: address }] }}
      >
        {children}
      </ActionButton>
    </div>
  );
}
