import { t } from "../../i18n";
import { UserError } from "../../i18n/user-error";

const PROBLEMS = {
  host: t("Passkeys work only on a site with a domain name and HTTPS."),
  unsupported: t("This browser or its password manager cannot keep a wallet in a passkey."),
  unused: t("The passkey request was canceled, or this device does not have the passkey."),
  unsteady: t("This passkey gave two different keys, so it cannot keep money safely."),
  "other account": t("The passkey opened a different account from the one shown."),
  sealed: t(
    "The passkey could not unlock your wallet. Press your wallet's name, and restore it with your 24 words.",
  ),
  "other words": t(
    "These 24 words belong to a different account than this passkey. To open that account, go back and press “I lost my passkey”.",
  ),
  unidentified: t(
    "This device did not say which wallet the passkey belongs to, and the app found no account for it. Try again, or use your 24 words.",
  ),
};

/** The error for the user of a wallet that is already open. */
export const withWayOut = (error: unknown): unknown =>
  error instanceof PasskeyError && error.reason === "unused"
    ? new UserError(
        `${error.message} ${t("If it is lost, press your wallet's name, and restore it with your 24 words.")}`,
      )
    : error;

/** Why a passkey cannot be used. The message is for its user. */
export class PasskeyError extends UserError {
  readonly reason: keyof typeof PROBLEMS;

  constructor(reason: keyof typeof PROBLEMS) {
    super(PROBLEMS[reason]);
    this.reason = reason;
  }
}
