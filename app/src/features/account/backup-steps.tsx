import { useEffect, useId, useRef, useState } from "preact/compat";
import { rich, t } from "../../i18n";
import { useApp } from "../../state/hooks";
import { useTask } from "../../ui/use-task";
import { markBackedUp } from "../../wallet/passkey/backed-up";
import type { Passkey } from "../../wallet/passkey/store";
import { recoveryPhrase } from "../../wallet/passkey/wallet";
import { type Entry, entriesOf, WORDS } from "../../wallet/passkey/words";
import { ErrorNote } from "../figures/error-note";
import { SECRET_FIELD } from "./secret-field";

/** One word from each column. */
function pickTwo(words: Entry[]): Entry[] {
  const half = WORDS / 2;
  return [0, half].flatMap((first) => words[first + Math.floor(Math.random() * half)] ?? []);
}

type Props = { address: string; passkey?: Passkey; close: () => void };

/** Shows the recovery phrase of the open wallet, or of `passkey`, and then asks for two of its words. */
export default function BackupSteps({ address, passkey, close }: Props) {
  const { network } = useApp();
  const [{ words, asked }, show] = useState<{ words?: Entry[]; asked?: Entry[] }>({});
  // The words must not wait for the next person who picks up the phone.
  useEffect(() => {
    const hide = () => document.hidden && show((shown) => (shown.words ? {} : shown));
    document.addEventListener("visibilitychange", hide);
    return () => document.removeEventListener("visibilitychange", hide);
  }, []);
  const { error, run: reveal } = useTask(async () => {
    show({});
    show({ words: entriesOf(await recoveryPhrase(network, address, passkey)) });
  });
  const passed = (): void => {
    close();
    markBackedUp(address);
  };
  if (asked) return <Quiz asked={asked} passed={passed} reveal={reveal} />;
  return (
    <div className="stack">
      {words ? (
        <ol className="phrase" lang="en" translate={false}>
          {words.map(({ place, word }) => (
            <li key={place}>{`${place}. ${word}`}</li>
          ))}
        </ol>
      ) : (
        <p>
          {t(
            "If you lose your passkey, or {host} closes, only your recovery phrase can get your money back. Its 24 words restore your wallet here, or in Keplr.",
            { host: location.hostname },
          )}
        </p>
      )}
      <p className="note warn">
        {rich(
          "<b>Anyone who has these words can take your money.</b> Write them on paper, with their numbers, and show them to nobody.",
        )}
      </p>
      <ErrorNote of={error} />
      <button
        type="button"
        className={words ? "button quiet" : "button main"}
        onClick={words ? () => show({ asked: pickTwo(words) }) : reveal}
      >
        {words ? t("I have written them down") : t("Show the 24 words")}
      </button>
    </div>
  );
}

function Quiz({ asked, passed, reveal }: { asked: Entry[]; passed: () => void; reveal: () => void }) {
  const id = useId();
  const form = useRef<HTMLFormElement>(null);
  const [wrong, setWrong] = useState<number>();
  useEffect(() => form.current?.querySelector("input")?.focus(), []);
  const check = (event: { preventDefault(): void }): void => {
    event.preventDefault();
    const fields = [...(form.current?.querySelectorAll("input") ?? [])];
    const typed = fields.map(({ value }) =>
      entriesOf(value)
        .map(({ word }) => word)
        .join(" "),
    );
    const missed = asked.find(({ word }, at) => typed[at] !== word);
    if (missed) setWrong(missed.place);
    else passed();
  };
  return (
    <form ref={form} className="stack" onSubmit={check} onInput={() => setWrong(undefined)}>
      <p>{t("To check your copy, enter these two words from it.")}</p>
      {asked.map(({ place }) => (
        <div key={place} className="input">
          <label htmlFor={`${id}-${place}`}>{t("Word {place}", { place })}</label>
          <input id={`${id}-${place}`} aria-invalid={wrong === place} {...SECRET_FIELD} />
        </div>
      ))}
      {wrong !== undefined && (
        <p className="note bad" role="alert">
          {t("Word {place} does not match. Check your copy against the words.", { place: wrong })}
        </p>
      )}
      <button type="submit" className="button main">
        {t("Finish the backup")}
      </button>
      <button type="button" className="plain" onClick={reveal}>
        {t("Show the words again")}
      </button>
    </form>
  );
}
