import { Link } from "wouter-preact";
import { rich, t } from "../../i18n";
import { InstallNotice } from "./install-notice";

/** How a restored wallet is weaker than a new one. */
export const RestoredRisks = () => (
  <>
    <p>
      {rich("<b>Your lost passkey still works.</b> Anyone who can unlock it can take this wallet's money.")}
    </p>
    <p>
      {rich(
        "<b>Keep your 24 words.</b> You will need them on another device, and this browser may delete its copy of the wallet.",
      )}
    </p>
    <InstallNotice>
      {t("The installed app has its own storage, so enter your 24 words there once.")}
    </InstallNotice>
  </>
);

export const MoveLink = ({ onClick }: { onClick?: () => void }) => (
  <Link href="/move" onClick={() => onClick?.()}>
    <b>{t("Move my money to a new wallet")}</b>
  </Link>
);
