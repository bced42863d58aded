import { useEffect, useState } from "react";
import { rich, t } from "../../i18n";
import { useApp, useStore } from "../../state/hooks";
import { deviceStore } from "../../state/storage";
import { Sheet } from "../../ui/sheet";
import { recoveryPhrase } from "../../wallet/passkey/wallet";

const keyOf = (address: string): string => `mars.backed-up.${address}`;
const watchers = new Set<() => void>();

function watch(changed: () => void): () => void {
  watchers.add(changed);
  return () => watchers.delete(changed);
}

/** Whether the user has said, in this browser, that the account's recovery phrase is written down. */
export const useBackedUp = (address: string): boolean =>
  useStore(watch, () => deviceStore.getItem(keyOf(address)) !== null);

/** The button that shows the recovery phrase of a passkey wallet. */
export function Backup({ address, className }: { address: string; className: string }) {
  const [open, setOpen] = useState(false);
  const done = (): void => {
    deviceStore.setItem(keyOf(address), "true");
    setOpen(false);
    for (const changed of watchers) changed();
  };
  return (
    <>
      <button type="button" className={className} onClick={() => setOpen(true)}>
        {t("Back up your wallet")}
      </button>
      {open && (
        <Sheet title={t("Back up your wallet")} close={() => setOpen(false)}>
          <Phrase address={address} done={done} />
        </Sheet>
      )}
    </>
  );
}

function Phrase({ address, done }: { address: string; done: () => void }) {
  const { network } = useApp();
  const [{ phrase, error }, show] = useState<{ phrase?: string; error?: Error }>({});
  // The words must not wait for the next person who picks up the phone.
  useEffect(() => {
    const hide = () => document.hidden && show({});
    document.addEventListener("visibilitychange", hide);
    return () => document.removeEventListener("visibilitychange", hide);
  }, []);
  const reveal = (): Promise<void> =>
    recoveryPhrase(network, address).then(
      (phrase) => show({ phrase }),
      (error) => show({ error }),
    );
  // The digits also keep each word from page translators, which would send it to their servers.
  const words = phrase?.split(" ").map((word, at) => `${at + 1}. ${word}`);
  return (
    <div className="stack">
      {words ? (
        <ol className="phrase" lang="en" translate={false}>
          {words.map((word) => (
            <li key={word}>{word}</li>
          ))}
        </ol>
      ) : (
        <p>
          {t(
            "If you lose your passkey, or {host} closes, only your recovery phrase can get your money back. Its 24 words open the same account in Keplr.",
            { host: location.hostname },
          )}
        </p>
      )}
      <p className="note warn">
        {rich(
          "<b>Anyone who has these words can take your money.</b> Write them on paper, in order, and show them to nobody.",
        )}
      </p>
      {error && (
        <p className="note bad" role="alert">
          {error.message}
        </p>
      )}
      <button
        type="button"
        className={words ? "button quiet" : "button main"}
        onClick={words ? done : reveal}
      >
        {words ? t("I have written them down") : t("Show the 24 words")}
      </button>
    </div>
  );
}
