import { useEffect, useState } from "react";

import type { ContractName, Network } from "../chain/network";
import { type ChainMessage, MEANINGS } from "../chain/readable";
import { encodeMessage } from "../chain/wire";
import { humanize } from "../chain/words";
import { percent } from "../money/amount";
import { ActionButton } from "../ui/action-button";
import { useAnswer, useApp, useTitle } from "../ui/hooks";
import { Message } from "../ui/message";
import { SchemaForm, type Values } from "../ui/schema-form";
import { Timelock } from "../ui/timelock";
import { TrialResult, useTrial } from "../ui/trial";

type Draft = { id: number; contract: ContractName; message: string; values: Values };

/** The most common proposals. For anything else, any message can be chosen. */
const COMMON: { name: string; contract: ContractName; message: string }[] = [
  { name: "Change parameters", contract: "treasury", message: "update_params" },
  { name: "Lower limits", contract: "treasury", message: "lower_limits" },
  { name: "Pause", contract: "treasury", message: "pause" },
  { name: "Unpause", contract: "treasury", message: "unpause" },
  { name: "List an asset", contract: "treasury", message: "register_asset" },
  { name: "Change an asset", contract: "treasury", message: "update_asset" },
  { name: "Send assets", contract: "treasury", message: "spend" },
];

const built = (network: Network, { contract, message, values }: Draft): ChainMessage => ({
  wasm: {
    execute: {
      contract_addr: network.address(contract),
      msg: encodeMessage({ [message]: values }),
      funds: [],
    },
  },
});

export default function Compose() {
  useTitle("New proposal");
  const { network } = useApp();
  const [title, setTitle] = useState("");
  const [description, setDescription] = useState("");
  const [drafts, setDrafts] = useState<Draft[]>([]);
  const messages = drafts.map((draft) => built(network, draft));
  const add = (draft: Omit<Draft, "id" | "values">) =>
    setDrafts([...drafts, { ...draft, id: (drafts.at(-1)?.id ?? 0) + 1, values: {} }]);
  const change = (id: number, next?: Draft) =>
    setDrafts(drafts.flatMap((draft) => (draft.id === id ? (next ?? []) : draft)));

  return (
    <article className="beside">
      <div className="stack">
        <h1>New proposal</h1>
        <div className="input">
          <label htmlFor="title">Title</label>
          <input
            id="title"
            maxLength={100}
            value={title}
            onChange={(event) => setTitle(event.target.value)}
          />
        </div>
        <div className="input">
          <label htmlFor="why">Description</label>
          <textarea
            id="why"
            rows={5}
            value={description}
            onChange={(event) => setDescription(event.target.value)}
          />
        </div>
        <h2>Messages</h2>
        {drafts.map((draft, at) => (
          <Edit key={draft.id} draft={draft} number={at + 1} change={(next) => change(draft.id, next)} />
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
            Other message
          </button>
        </div>
        {drafts.length === 0 && <p className="dim">Without messages, the vote is on the text alone.</p>}
      </div>
      <aside className="stack">
        <Weight messages={messages} />
        <Timelock messages={messages} />
        <Propose title={title} description={description} messages={messages} />
      </aside>
    </article>
  );
}

function Edit({ draft, number, change }: { draft: Draft; number: number; change: (next?: Draft) => void }) {
  const { network } = useApp();
  const { contract, message, values } = draft;
  const meaning = MEANINGS[contract]?.[message];
  const replaces = message === "update_params";
  const config = useAnswer(replaces ? network.query(contract, { config: {} } as never) : undefined).value;
  const params = (config as Values | undefined)?.params;
  useEffect(() => {
    // The message replaces all parameters, so the form starts with the current ones.
    if (params !== undefined && values.params === undefined) change({ ...draft, values: { params } });
  }, [params, values, draft, change]);
  const messages = Object.keys(MEANINGS[contract] ?? {});
  return (
    <section className="draft">
      <div className="row">
        <select
          aria-label={`Contract of message ${number}`}
          value={contract}
          onChange={(event) => {
            const next = event.target.value as ContractName;
            change({
              ...draft,
              contract: next,
              message: Object.keys(MEANINGS[next] ?? {})[0] ?? "",
              values: {},
            });
          }}
        >
          {Object.keys(MEANINGS)
            .filter((name) => network.has(name))
            .map((each) => (
              <option key={each}>{each}</option>
            ))}
        </select>
        <select
          aria-label={`Message ${number}`}
          value={message}
          onChange={(event) => change({ ...draft, message: event.target.value, values: {} })}
        >
          {messages.map((each) => (
            <option key={each} value={each}>
              {humanize(each)}
            </option>
          ))}
        </select>
        <button type="button" className="plain" onClick={() => change()}>
          Remove
        </button>
      </div>
      {replaces && values.params === undefined ? (
        <div className="wait page-wait" role="status" aria-label="Loading" />
      ) : (
        <>
          <SchemaForm
            contract={contract}
            fields={meaning?.fields ?? {}}
            values={values}
            change={(next) => change({ ...draft, values: next })}
          />
          <ol>
            <Message message={built(network, draft)} number={number} />
          </ol>
        </>
      )}
    </section>
  );
}

/** The quorum, and the messages that raise it. */
function Weight({ messages }: { messages: ChainMessage[] }) {
  const { network } = useApp();
  const params = useAnswer(network.query("governance", { config: {} })).value?.params;
  const weight = useAnswer(network.query("governance", { weight: { messages } })).value;
  if (params === undefined || weight === undefined) return null;
  const needs = percent(weight.heavy ? params.heavy_quorum : params.quorum);
  const because =
    weight.heavy_messages.length > 0 ? `, because of message ${weight.heavy_messages.join(" and ")}` : "";
  return (
    <p>
      <b>Needs {needs} of all XMS</b>
      {weight.heavy && " and a majority of the circulating votes"}
      {because}.
    </p>
  );
}

type ProposeProps = { title: string; description: string; messages: ChainMessage[] };

/** The messages must be simulated first. Those that fail now can still be proposed, for a later state of the chain. */
function Propose({ title, description, messages }: ProposeProps) {
  const { network } = useApp();
  const [tried, run] = useTrial();
  const [last, setLast] = useState("");
  const key = JSON.stringify(messages);
  const text = messages.length === 0 ? "no messages" : tried?.text;
  const ready = title !== "" && (messages.length === 0 || (tried !== undefined && last === key));
  const tryIt = () => {
    setLast(key);
    void run(messages);
  };
  const propose = { title, description, messages, dry_run: text };
  return (
    <>
      {messages.length > 0 && last !== key && (
        <button type="button" className="button quiet" onClick={tryIt}>
          Simulate
        </button>
      )}
      {tried && last === key && <TrialResult tried={tried} />}
      <ActionButton
        place="propose"
        disabled={!ready}
        calls={[{ contract: network.address("governance"), msg: { propose } }]}
      >
        {title === "" ? "Enter a title" : ready ? "Propose" : "Simulate it first"}
      </ActionButton>
    </>
  );
}
