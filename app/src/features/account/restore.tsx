import { useId, useRef, useState } from "preact/compat";
import { chainName } from "../../chain/name";
import { rich, t } from "../../i18n";
import { UserError } from "../../i18n/user-error";
import { useAccount, useApp, useLoad } from "../../state/hooks";
import { useTask } from "../../ui/use-task";
import { markBackedUp } from "../../wallet/passkey/backed-up";
import { dropDraft } from "../../wallet/passkey/draft";
import { PasskeyError } from "../../wallet/passkey/error";
import { isFor } from "../../wallet/passkey/handle";
import { accountOn } from "../../wallet/passkey/keys";
import { draftFor, type Locked, restoreWallet, usageOf } from "../../wallet/passkey/open";
import { nameOf } from "../../wallet/passkey/webauthn";
import { readPhrase } from "../../wallet/passkey/words";
import { ErrorNote } from "../figures/error-note";
import { AccountPreview } from "./account-preview";
import { PasskeyStep } from "./passkey-step";
import { RestoredRisks } from "./restored-risks";
import { SECRET_FIELD } from "./secret-field";
import { Unfinished } from "./unfinished";

type Props = { locked?: Locked | undefined; opened: () => void; back: () => void };
type Found = { entropy: Uint8Array; address: string };

/** Takes the 24 words, shows their account, and keeps them under a new passkey, or under the `locked` one. */
export default function Restore({ locked, opened, back }: Props) {
  const { network } = useApp();
  const id = useId();
  const field = useRef<HTMLTextAreaElement>(null);
  const [found, setFound] = useState<Found>();
  const {
    error,
    run: read,
    reset,
  } = useTask(async () => {
    const entropy = readPhrase(field.current?.value ?? "");
    if (typeof entropy === "string") throw new UserError(entropy);
    if (locked && !isFor(locked.credential.user, entropy)) throw new PasskeyError("other words");
    setFound({ entropy, address: (await accountOn(network.file, entropy)).address });
  });
  return (
    <PasskeyStep title={found ? t("Is this your wallet?") : t("Restore your wallet")}>
      {/* It stays, so that going back to correct one word does not lose the others. */}
      <div hidden={found !== undefined}>
        <div className="stack">
          {locked && <p role="alert">{whyLocked(locked)}</p>}
          <p className="note warn">
            {rich(
              "<b>Never enter the phrase of another wallet.</b> Enter only the words that this app gave you, and only if you trust {host}. A site that has them can take your money.",
              { host: location.hostname },
            )}
          </p>
          <div className="input">
            <label htmlFor={id}>{t("Your 24 words, in order")}</label>
            <textarea
              id={id}
              ref={field}
              rows={6}
              aria-invalid={error !== undefined}
              onInput={reset}
              {...SECRET_FIELD}
            />
          </div>
          {error !== undefined && (
            <div translate={false}>
              <ErrorNote of={error} />
            </div>
          )}
          <button type="button" className="button main" onClick={read}>
            {t("Continue")}
          </button>
          <button type="button" className="plain" onClick={back}>
            {t("Go back")}
          </button>
        </div>
      </div>
      {found && <Review {...found} locked={locked} opened={opened} back={() => setFound(undefined)} />}
    </PasskeyStep>
  );
}

function whyLocked({ outcome, credential }: Locked): string {
  const name = nameOf(credential.user);
  return outcome === "no copy"
    ? t("The passkey “{name}” belongs to a restored wallet, which needs its 24 words once in each browser.", {
        name,
      })
    : t(
        "The passkey “{name}” could not unlock this browser's copy of your wallet. Your 24 words will open it again.",
        { name },
      );
}

function Review({ entropy, address, locked, opened, back }: Props & Found) {
  const { live, network } = useApp();
  const open = useAccount();
  const usage = useLoad(["usage", address], () => usageOf(live, network, address), { every: 10_000 }).value;
  const {
    busy,
    value: isOpening = false,
    error,
    run: restore,
  } = useTask(async () => {
    await restoreWallet(network.file, entropy, locked?.credential);
    markBackedUp(address);
    opened();
    return true;
  });
  const asking = busy || isOpening;
  const draft = !locked && !asking && draftFor(entropy);
  const startOver = (): void => {
    dropDraft("restored");
    void restore();
  };
  return (
    <>
      <AccountPreview name={t("Your words open this account:")} address={address} />
      {usage === "unused" && (
        <p className="note warn" role="alert">
          {t(
            "This account has never been used on {chain}. If you expected money, go back and check each word.",
            { chain: chainName(network) },
          )}
        </p>
      )}
      {usage === "unchecked" && (
        <p className="note warn" role="alert">
          {t("The node cannot be reached.")}
        </p>
      )}
      {open && open.address !== address && (
        <p className="note warn">
          {t(
            "This replaces {name} here, but does not move its money. To open it again, press “Disconnect”, and connect with its passkey or its 24 words.",
            { name: open.name },
          )}
        </p>
      )}
      <p>
        {locked
          ? t("You will be asked for your passkey twice.")
          : t("It gets a new passkey. You will be asked twice for your fingerprint, face or PIN.")}
      </p>
      <RestoredRisks />
      <button type="button" className="button main" disabled={asking} onClick={restore}>
        {t("Restore this wallet")}
      </button>
      {draft && <Unfinished draft={draft} startOver={startOver} />}
      {!(draft && error instanceof PasskeyError && error.reason === "unused") && (
        <ErrorNote of={error} outcome={t("No wallet was opened.")} />
      )}
      <button type="button" className="plain" disabled={asking} onClick={back}>
        {t("Go back")}
      </button>
    </>
  );
}
