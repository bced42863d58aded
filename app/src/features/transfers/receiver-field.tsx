import { useId } from "preact/compat";
import { t } from "../../i18n";

type Props = {
  /** Name of the chain that the address is on. */
  to: string;
  value: string;
  /** The user's own address there, if it is known. */
  own: string | undefined;
  placeholder: string;
  problem: string | undefined;
  /** Shown below somebody else's address. */
  note?: string | undefined;
  /** Undefined goes back to `own`. */
  type: (text: string | undefined) => void;
};

/** The address that a transfer to another chain goes to. */
export function ReceiverField({ to, value, own, placeholder, problem, note = "\u00a0", type }: Props) {
  const id = useId();
  const invalid = value !== "" && problem !== undefined;
  return (
    <div className="field">
      <div className="label">
        <label htmlFor={id}>{t("To an address on {to}", { to })}</label>
        {own !== undefined && value !== own && (
          <button type="button" className="plain" onClick={() => type(undefined)}>
            {t("Use my address")}
          </button>
        )}
      </div>
      <input
        id={id}
        className="receiver"
        autoComplete="off"
        spellcheck={false}
        placeholder={placeholder}
        value={value}
        aria-invalid={invalid}
        onChange={(event) => type(event.currentTarget.value.trim())}
      />
      <div className="under">{invalid ? problem : value === own ? t("Your own address there") : note}</div>
    </div>
  );
}
