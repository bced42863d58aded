import { chainName } from "../../chain/name";
import { t } from "../../i18n";
import { useApp } from "../../state/hooks";
import { type Doubt, keep } from "../../wallet/passkey/open";
import { addressOf } from "../../wallet/passkey/store";
import { AccountPreview } from "./account-preview";
import { PasskeyStep } from "./passkey-step";

type Props = { doubt: Doubt; opened: () => void; restore: () => void; back: () => void };

/** Warns before a passkey opens an account that may not be the user's wallet. */
export default function UnexpectedAccount({ doubt, opened, restore, back }: Props) {
  const chain = chainName(useApp().network);
  const problem = {
    changed: t("This passkey now opens a different account than before."),
    unused: t("This passkey opens an account that has never been used on {chain}.", { chain }),
    unchecked: t("The node cannot be reached, so the app cannot tell your account from a different one."),
  }[doubt.outcome];
  const accept = (): void => {
    keep(doubt.passkey);
    opened();
  };
  return (
    <PasskeyStep title={t("Is this your wallet?")}>
      <p className="note warn" role="alert">
        <b>{problem}</b>{" "}
        {doubt.outcome === "unchecked"
          ? t("Try again later, or compare the address before you receive money.")
          : t(
              "Any money that you had is still in your old account. Try the passkey on the device where you created it, or use your 24 words.",
            )}
      </p>
      {doubt.outcome === "changed" && (
        <AccountPreview name={t("It opened before:")} address={addressOf(doubt.known)} />
      )}
      <AccountPreview name={t("It opens now:")} address={addressOf(doubt.passkey)} />
      <button type="button" className="button main" onClick={back}>
        {t("Go back")}
      </button>
      <button type="button" className="button quiet" onClick={restore}>
        {t("Use my 24 words")}
      </button>
      <button type="button" className="plain" onClick={accept}>
        {doubt.outcome === "changed" ? t("Open the new account anyway") : t("Open this account anyway")}
      </button>
    </PasskeyStep>
  );
}
