import { findRefusal } from "mars-sdk";
import { useState } from "react";

import { explain } from "../../actions/explain";
import { t } from "../../i18n";
import type { ChainMessage } from "../../proposal/proposal";
import { useApp, useNow } from "../../state/hooks";
import type { DryRun } from "../../wallet/dry-run";

/** Simulates messages on the chain as if the DAO sent them. */
export function useTrial(): [DryRun | undefined, (messages: ChainMessage[]) => Promise<void>] {
  const { live, network } = useApp();
  const [tried, set] = useState<DryRun>();
  const run = async (messages: ChainMessage[]) => {
    set(undefined);
    const { dryRun } = await import("../../wallet/dry-run");
    set(await dryRun(live, network.address("governance"), messages));
  };
  return [tried, run];
}

/** The result of the simulation. */
export function TrialResult({ tried: { succeeds, text } }: { tried: DryRun }) {
  const now = useNow();
  const refusal = succeeds === false ? findRefusal(text) : undefined;
  const why = refusal && explain(refusal, now);
  return (
    <p className={succeeds ? "note good" : "note bad"} role="status">
      <b>
        {succeeds
          ? t("This would succeed now.")
          : succeeds === false
            ? t("This would fail now.")
            : t("This cannot be simulated.")}
      </b>{" "}
      {why ? `${why.problem} ${why.advice}` : text}
    </p>
  );
}

export function Trial({ messages }: { messages: ChainMessage[] }) {
  const [tried, run] = useTrial();
  return (
    <div className="act">
      <button type="button" className="button quiet" onClick={() => void run(messages)}>
        {t("Simulate it now")}
      </button>
      {tried && <TrialResult tried={tried} />}
    </div>
  );
}
