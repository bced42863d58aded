import { t } from "../../i18n";

const PROBLEMS = {
  host: t("Passkeys work only on a site with a domain name and HTTPS."),
  unsupported: t("This browser or its password manager cannot keep a wallet in a passkey."),
  unused: t("The passkey request was canceled, or this device does not have the passkey."),
  unsteady: t("This passkey gave two different keys, so it cannot keep money safely."),
  "other account": t("The passkey opened a different account from the one shown."),
  closed: t("Disconnect, and open your passkey wallet again."),
};

/** Why a passkey cannot be used. The message is for its user. */
export class PasskeyError extends Error {
  readonly reason: keyof typeof PROBLEMS;

  constructor(reason: keyof typeof PROBLEMS) {
    super(PROBLEMS[reason]);
    this.reason = reason;
  }
}
