import { t } from "../../i18n";
import type { Draft } from "../../wallet/passkey/draft";
import { nameOf } from "../../wallet/passkey/webauthn";

/** Stands below the button that continues with a draft. `startOver` is the way out if that passkey is gone or unfit. */
export const Unfinished = ({ draft, startOver }: { draft: Draft; startOver: () => void }) => (
  <p className="note warn" role="alert">
    {t("Your passkey “{name}” was created. Wait a few seconds, then press the button above to finish.", {
      name: nameOf(draft.user),
    })}{" "}
    <button type="button" className="plain" onClick={startOver}>
      {t("Start over with a new passkey")}
    </button>
  </p>
);
