import { findRefusal, type Network, type Refusal } from "mars-sdk";
import { explain, explainError } from "../../actions/explain";
import { t } from "../../i18n";
import type { ChainMessage } from "../../proposal/proposal";
import { defersToChain, labelOf, type Reading } from "../../proposal/read";
import { SHAPES, type Shape } from "../../proposal/shapes";
import { formatNumber } from "../../proposal/values";
import { useApp, useNow } from "../../state/hooks";
import { Details } from "../../ui/problem";
import { type Task, useTask } from "../../ui/use-task";
import type { DryRun } from "../../wallet/dry-run";
import { ErrorNote } from "../figures/error-note";
import { useReader } from "./use-reading";

/** `partial`: the messages succeed, but they vote on or submit a proposal that was not simulated. */
type Tried = DryRun & { partial: boolean; messages: ChainMessage[] };

/** Simulates messages on the chain as if the DAO sent them. */
export function useTrial(): Task<[ChainMessage[]], Tried> {
  const { live, network } = useApp();
  const read = useReader();
  return useTask(async (messages) => {
    const { dryRun } = await import("../../wallet/dry-run");
    const { succeeds, text } = await dryRun(live, network.address("governance"), messages);
    const partial = succeeds === true && messages.map(read).some(defersToChain);
    const caveat = partial ? "; the proposal that is voted on or submitted was not simulated" : "";
    return { succeeds, partial, text: text + caveat, messages };
  });
}

/** Formats numbers in the unit of the field that a contract has rejected, if the messages have it. */
function unitOf(network: Network, readings: Reading[], { message }: Refusal) {
  const name = message.replace("invalid value for ", "");
  for (const { call, rows } of readings) {
    const path = rows.find((row) => `.${row.path?.join(".")}`.endsWith(`.${name}`))?.path;
    if (!call || !path) continue;
    const shape = path.reduce<Shape | undefined>(
      (outer, key) => outer?.fields?.[key],
      SHAPES[call.contract]?.execute,
    );
    const place = { network, contract: call.contract, path, beside: {} };
    if (shape)
      return { label: labelOf([name]), format: (value: bigint) => formatNumber(value, shape, place) };
  }
  return undefined;
}

/** The result of the simulation. */
export function TrialResult({ tried: { succeeds, partial, text, messages } }: { tried: Tried }) {
  const { network } = useApp();
  const now = useNow();
  const readings = messages.map(useReader());
  if (partial)
    return (
      <p className="note" role="status">
        {t(
          "The DAO could send these messages now. The proposal that they vote on or submit was not simulated.",
        )}
      </p>
    );
  const refusal = succeeds === false ? findRefusal(text) : undefined;
  const field = refusal && unitOf(network, readings, refusal);
  const why = refusal
    ? explain(refusal, now, undefined, field?.format)
    : succeeds === false && explainError(text, now);
  return (
    <div className={succeeds ? "note good" : "note bad"} role="status">
      <b>
        {succeeds
          ? t("This would succeed now.")
          : succeeds === false
            ? t("This would fail now.")
            : t("This cannot be simulated.")}
      </b>{" "}
      {why && `${field ? `${field.label}: ` : ""}${why.problem} ${why.advice}`}
      <Details of={text} />
    </div>
  );
}

export function Trial({ id, messages }: { id: number; messages: ChainMessage[] }) {
  const { value: tried, busy, error, run } = useTrial();
  return (
    <div className="act">
      <button type="button" className="button quiet" disabled={busy} onClick={() => run(messages)}>
        {t("Simulate it now")}
      </button>
      {tried && <TrialResult tried={tried} />}
      <ErrorNote of={error} />
      <p className="dim">
        {t(
          "A simulation shows only whether the messages succeed. To see what they do to prices, backing and loans, run:",
        )}
      </p>
      <code className="raw">{`marsd query gov rehearse ${id}`}</code>
    </div>
  );
}
