import { useState } from "preact/compat";
import { t } from "../../i18n";
import { useApp } from "../../state/hooks";
import { rescueFocus } from "../../ui/focus";
import { Steps } from "../../ui/steps";
import { useCheckedBackup } from "../../wallet/passkey/backed-up";
import { draftOf, dropDraft } from "../../wallet/passkey/draft";
import { unlock } from "../../wallet/passkey/keys";
import { createSuccessor } from "../../wallet/passkey/open";
import { addressOf, type Passkey } from "../../wallet/passkey/store";
import { relatedWallets } from "../../wallet/passkey/succession";
import BackupSteps from "../account/backup-steps";
import { useSuccessor } from "../account/old-wallet-warning";
import { Unfinished } from "../account/unfinished";
import { ErrorNote } from "../figures/error-note";
import { ActionStatus } from "../forms/action-button";
import { LeftBehind } from "./left-behind";
import { SendAll } from "./send-all";
import { usePrompt } from "./use-prompt";

const LostDevice = () => (
  <p className="note warn">
    {t(
      "Lost a device? First remove it from your password manager's account, or it may get the new passkey too.",
    )}
  </p>
);

/** Creates a wallet, backs it up, and only then sends money to it. The `old` one stays open throughout. */
export function MoveSteps({ old }: { old: Passkey }) {
  const { file } = useApp().network;
  const address = addressOf(old);
  const place = `move ${address}`;
  // The storage cannot tell whether the passkey still exists, so each visit has to use it.
  const [proved, setProved] = useState<Passkey>();
  // After a second move, the first new wallet is no safer than this one.
  const begun = useSuccessor(address) ?? relatedWallets("successor", address)[0];
  const ready = useCheckedBackup(proved ? addressOf(proved) : "") ? proved : undefined;
  const { busy: asking, error, run: ask } = usePrompt();
  const draft = draftOf("derived");
  const create = () => ask(() => createSuccessor(file, old).then(setProved));
  const resume = (next: Passkey) =>
    ask(() => unlock(next, file, addressOf(next)).then(() => setProved(next)));
  const startOver = (): void => {
    dropDraft("derived");
    void create();
  };
  return (
    <>
      <section className="slip stack">
        <Steps names={[t("New wallet"), t("Backup"), t("Send")]} at={ready ? 2 : proved ? 1 : 0} />
        {ready ? (
          <SendAll from={address} to={ready} place={place} />
        ) : proved ? (
          <>
            <b>
              {t("Wallet {tag} has 24 words of its own. Keep the old wallet's passkey and words too.", {
                tag: proved.tag,
              })}
            </b>
            <BackupSteps address={addressOf(proved)} passkey={proved} close={rescueFocus} />
          </>
        ) : begun ? (
          <>
            <p>{t("Your new wallet is Wallet {tag}. Unlock its passkey to continue.", { tag: begun.tag })}</p>
            <button type="button" className="button main" disabled={asking} onClick={() => resume(begun)}>
              {t("Continue")}
            </button>
            <ErrorNote of={error} />
            <p>
              {t(
                "Start over if that passkey is gone, or if somebody else may have it. Money that you already moved stays in that wallet, so keep its 24 words.",
              )}
            </p>
            <LostDevice />
            <button type="button" className="plain" disabled={asking} onClick={startOver}>
              {t("Start over with a new passkey")}
            </button>
          </>
        ) : (
          <>
            <p>
              {t(
                "Anyone who has this wallet's passkey or 24 words can take its money, but cannot open a new wallet. Nothing is sent until you confirm a review.",
              )}
            </p>
            <LostDevice />
            <button type="button" className="button main" disabled={asking} onClick={create}>
              {t("Create a wallet")}
            </button>
            {draft && !asking && <Unfinished draft={draft} startOver={startOver} />}
            <ErrorNote of={error} />
          </>
        )}
        <ActionStatus place={place} />
      </section>
      <LeftBehind address={address} successor={ready} />
    </>
  );
}
