import { t } from "../../i18n";
import { AddressField, type CheckedAddress } from "../forms/address-field";

type Props = {
  /** Name of the chain that the address is on. */
  to: string;
  value: string;
  /** The user's own address there, if it is known. */
  own: string | undefined;
  placeholder: string;
  checked: CheckedAddress;
  /** Shown below somebody else's address. */
  note?: string | undefined;
  /** Undefined goes back to `own`. */
  type: (text: string | undefined) => void;
};

/** The address that a transfer to another chain goes to. */
export const ReceiverField = ({ to, own, note = "\u00a0", ...field }: Props) => (
  <AddressField
    {...field}
    label={t("To an address on {to}", { to })}
    note={field.value === own ? t("Your own address there") : note}
    action={
      own !== undefined &&
      field.value !== own && (
        <button type="button" className="plain" onClick={() => field.type(undefined)}>
          {t("Use my address")}
        </button>
      )
    }
  />
);
