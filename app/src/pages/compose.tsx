import { type ContractName, contractKind } from "mars-sdk";
import { useEffect } from "preact/compat";
import { humanize } from "../chain/words";
import { Conflicts } from "../features/dao/conflicts";
import { Message } from "../features/dao/message";
import { SchemaForm } from "../features/dao/schema-form";
import { Timelock } from "../features/dao/timelock";
import { TrialResult, useTrial } from "../features/dao/trial";
import { UnsafeBacking } from "../features/dao/unsafe-backing";
import { useConfig, useReader } from "../features/dao/use-reading";
import { ErrorNote } from "../features/figures/error-note";
import { ActionButton } from "../features/forms/action-button";
import { listOf, rich, t } from "../i18n";
import { percent } from "../money/amount";
import { changesNothing, type Draft, MAX_MESSAGES, messageOf, textProblem } from "../proposal/draft";
import { isObject } from "../proposal/json";
import type { ChainMessage } from "../proposal/proposal";
import { isFaulty, losesFunds, type Reading } from "../proposal/read";
import { messagesOf, SHAPES } from "../proposal/shapes";
import { useAnswer, useApp, useProgress, useTitle } from "../state/hooks";
import { deviceStore, tabStore } from "../state/storage";
import { useIsOlder } from "../state/use-older";
import { useStored } from "../state/use-stored";
import { Markdown } from "../ui/markdown";
import { TextField } from "../ui/text-field";

/** The most common proposals. For anything else, any message can be chosen. */
const COMMON: { name: string; contract: ContractName; message: string }[] = [
  { name: t("Change parameters"), contract: "treasury", message: "update_params" },
  { name: t("Lower limits"), contract: "treasury", message: "lower_limits" },
  { name: t("Pause"), contract: "treasury", message: "pause" },
  { name: t("Unpause"), contract: "treasury", message: "unpause" },
  { name: t("List an asset"), contract: "treasury", message: "register_asset" },
  { name: t("Change an asset"), contract: "treasury", message: "update_asset" },
  { name: t("Send assets"), contract: "treasury", message: "spend" },
];

/** A patch is made with the form of `update_params`. */
const offered = (contract: string) =>
  Object.keys(messagesOf(contract)).filter((name) => name !== "patch_params");

/** A proposal that is being written. */
type Written = { title: string; description: string; drafts: Draft[] };
const BLANK: Written = { title: "", description: "", drafts: [] };

export default function Compose() {
  useTitle(t("New proposal"));
  const { network, transactions } = useApp();
  const [stored, store] = useStored<Written>(
    deviceStore,
    "draft",
    ({ title, description, drafts }) =>
      typeof title === "string" &&
      typeof description === "string" &&
      drafts.every(({ contract, message }) => network.has(contract) && offered(contract).includes(message)),
  );
  const { title, description, drafts } = stored ?? BLANK;
  const step = useProgress("propose");
  // Only the draft that was proposed is discarded. Another tab may have begun a new one since.
  const [sent, setSent] = useStored<string>(tabStore, "sent-draft", (json) => typeof json === "string");
  useEffect(() => {
    if (step?.stage === "done" && JSON.stringify(stored) === sent) store(undefined);
    const isSending = step && step.stage !== "done" && step.stage !== "failed";
    setSent(isSending ? (sent ?? JSON.stringify(stored)) : undefined);
  }, [step, stored, store, sent, setSent]);
  // A receipt that was shown here must not greet the next draft.
  useEffect(() => () => transactions.clear("propose"), [transactions]);
  const edit = (part: (last: Written) => Partial<Written>): void => {
    transactions.clear("propose");
    store((last = BLANK) => ({ ...last, ...part(last) }));
  };
  const write = (part: Partial<Written>): void => edit(() => part);
  const messages = drafts.map((draft) => messageOf(network, draft));
  const readings = messages.map(useReader());
  const add = (draft: Omit<Draft, "id">): void =>
    edit(({ drafts }) => ({ drafts: [...drafts, { ...draft, id: (drafts.at(-1)?.id ?? 0) + 1 }] }));
  /** Does nothing if another tab has changed the message since it was `shown`. */
  const change = (shown: Draft, next?: Draft): void =>
    edit(({ drafts }) => ({
      drafts: drafts.flatMap((each) =>
        JSON.stringify(each) === JSON.stringify(shown) ? (next ?? []) : each,
      ),
    }));

  return (
    <article className="beside">
      <div className="stack">
        <h1>{t("New proposal")}</h1>
        <TextField label={t("Title")} maxLength={100} value={title} set={(title) => write({ title })} />
        <div className="input">
          <label htmlFor="why">{t("Description")}</label>
          <textarea
            id="why"
            rows={5}
            value={description}
            onChange={(event) => write({ description: event.currentTarget.value })}
          />
          <p className="dim">{t("You can use Markdown. This browser keeps your draft.")}</p>
        </div>
        {description !== "" && (
          <details>
            <summary>{t("Preview")}</summary>
            <Markdown text={description} />
          </details>
        )}
        <h2>{t("Messages")}</h2>
        {drafts.map((draft, at) => (
          <Edit
            key={draft.id}
            draft={draft}
            earlier={readings.slice(0, at)}
            change={(next) => change(draft, next)}
          />
        ))}
        <div className="chips">
          {COMMON.map(({ name, contract, message }) => (
            <button key={name} type="button" className="chip" onClick={() => add({ contract, message })}>
              {name}
            </button>
          ))}
          <button
            type="button"
            className="chip"
            onClick={() => add({ contract: "swap", message: "set_fee" })}
          >
            {t("Other message")}
          </button>
        </div>
        {drafts.length === 0 && (
          <p className="dim">{t("Without messages, the vote is on the text alone.")}</p>
        )}
      </div>
      <aside className="slip stack">
        <Weight messages={messages} />
        <Timelock messages={messages} />
        <Conflicts readings={readings} />
        <UnsafeBacking readings={readings.filter(({ undecoded }) => !undecoded)} />
        <Propose
          faulty={readings.findIndex(
            (each, at) => isFaulty(each) || losesFunds(network, each) || changesNothing(drafts[at]),
          )}
          title={title}
          description={description}
          messages={messages}
        />
        {stored && (
          <button type="button" className="plain" onClick={() => store(undefined)}>
            {t("Discard the draft")}
          </button>
        )}
      </aside>
    </article>
  );
}

type EditProps = { draft: Draft; earlier: Reading[]; change: (next?: Draft) => void };

function Edit({ draft, earlier, change }: EditProps) {
  const { network } = useApp();
  const { id, contract, message, body } = draft;
  const number = earlier.length + 1;
  const shape = messagesOf(contract)[message];
  const reading = useReader()(messageOf(network, draft));
  // The form for parameters starts with the current ones.
  const loading = message === "update_params" && body === undefined;
  const params = useConfig(loading ? contract : undefined)?.params;
  useEffect(() => {
    if (isObject(params)) change({ ...draft, body: { params }, base: params });
  }, [params, draft, change]);
  return (
    <section className="draft">
      <div className="row">
        <select
          aria-label={t("Contract of message {number}", { number })}
          value={contract}
          onChange={(event) => {
            const next = event.currentTarget.value as ContractName;
            const names = offered(next);
            change({ id, contract: next, message: names.includes(message) ? message : (names[0] ?? "") });
          }}
        >
          {Object.keys(network.file.mars.contracts)
            .filter((name) => contractKind(name) in SHAPES)
            .sort()
            .map((each) => (
              <option key={each}>{each}</option>
            ))}
        </select>
        <select
          aria-label={t("Message {number}", { number })}
          value={message}
          onChange={(event) => change({ id, contract, message: event.currentTarget.value })}
        >
          {offered(contract).map((each) => (
            <option key={each} value={each}>
              {humanize(each)}
            </option>
          ))}
        </select>
        <button type="button" className="plain" onClick={() => change()}>
          {t("Remove")}
        </button>
      </div>
      {loading || shape === undefined ? (
        <div className="wait page-wait" role="status" aria-label={t("Loading")} />
      ) : (
        <>
          <SchemaForm
            key={contract + message}
            shape={shape}
            place={{ network, contract: contractKind(contract), path: [message], beside: {} }}
            value={body}
            put={(next) => change({ ...draft, body: next })}
          />
          {changesNothing(draft) ? (
            <p className="note warn">{t("No parameter is changed yet.")}</p>
          ) : reading.undecoded ? (
            <p className="note">{reading.undecoded.reason}</p>
          ) : (
            <ol>
              <Message reading={reading} earlier={earlier} open />
            </ol>
          )}
        </>
      )}
    </section>
  );
}

/** The proposer's threshold, the quorum, and the messages that raise the quorum. */
function Weight({ messages }: { messages: ChainMessage[] }) {
  const { network } = useApp();
  const params = useAnswer(network.query("governance", { config: {} })).value?.params;
  const weight = useAnswer(network.query("governance", { weight: { messages } })).value;
  const isOlder = useIsOlder();
  if (params === undefined || weight === undefined || isOlder) return null;
  const hasOneQuorum = params.quorum === params.heavy_quorum;
  const needs = percent(weight.heavy ? params.heavy_quorum : params.quorum);
  const numbers = listOf(weight.heavy_messages.map(String));
  return (
    <p>
      {t("To propose, you need the votes of {share} of all XMS.", { share: percent(params.threshold) })}{" "}
      {rich("<b>To pass, it needs {needs} of all XMS in favor</b> and a majority of the circulating votes.", {
        needs,
      })}{" "}
      {numbers !== "" &&
        !hasOneQuorum &&
        t("{count, plural, one {Message {numbers} raises} other {Messages {numbers} raise}} the quorum.", {
          count: weight.heavy_messages.length,
          numbers,
        })}
    </p>
  );
}

type ProposeProps = {
  title: string;
  description: string;
  messages: ChainMessage[];
  /** Index of the first message that changes nothing, loses funds, or would not be read as written, or -1. */
  faulty: number;
};

/** The messages must be simulated first. Those that fail now can still be proposed, for a later state of the chain. */
function Propose({ title, description, messages, faulty }: ProposeProps) {
  const { network } = useApp();
  const trial = useTrial();
  const tried = JSON.stringify(trial.value?.messages) === JSON.stringify(messages) ? trial.value : undefined;
  const text = messages.length === 0 ? "no messages" : tried?.text;
  const missing =
    textProblem(title, description) ?? (text === undefined ? t("Simulate it first") : undefined);
  const propose = { title, description, messages, dry_run: text };
  const isTooLong = messages.length > MAX_MESSAGES;
  if (isTooLong || faulty >= 0)
    return (
      <button type="button" className="button main" disabled>
        {isTooLong
          ? t("A proposal holds at most {count} messages", { count: MAX_MESSAGES })
          : t("Correct message {number} first", { number: faulty + 1 })}
      </button>
    );
  return (
    <>
      {messages.length > 0 && !tried?.succeeds && (
        <button
          type="button"
          className="button quiet"
          disabled={trial.busy}
          onClick={() => trial.run(messages)}
        >
          {t("Simulate")}
        </button>
      )}
      {tried && <TrialResult tried={tried} />}
      <ErrorNote of={trial.error} />
      <ActionButton
        place="propose"
        disabled={missing !== undefined}
        review="none"
        calls={[{ contract: network.address("governance"), msg: { propose } }]}
      >
        {missing ?? t("Propose")}
      </ActionButton>
    </>
  );
}
