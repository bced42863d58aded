import type { AssetId, Network } from "mars-sdk";

import { humanize } from "../../chain/words";
import { rich, t } from "../../i18n";
import { formatTime } from "../../money/time";
import { messagesOf, SHAPES } from "../../proposal/shapes";
import { useAnswer, useAnswers, useApp, useNow } from "../../state/hooks";
import type { Pausing } from "../dao/schema-form";
import { Answer, together } from "../figures/answer";

type Paused = { contract: string; what: string; until: number | null | undefined };
/** Contracts with pause switches. Those of the oracle are listed with its sources. */
const PAUSING = Object.keys(SHAPES).filter(
  (name): name is Pausing => name !== "oracle" && messagesOf(name).pause !== undefined,
);

/** What a pause switch stops. */
function switched(network: Network, of: unknown): string {
  if (typeof of === "string") return humanize(of);
  const [kind = "", what] = Object.entries(of as object)[0] ?? [];
  return `${kind} ${typeof what === "object" ? network.assetOf(what as AssetId).symbol : typeof what === "number" ? t("in pool {what}", { what }) : what}`;
}

/** Everything that is paused in any contract. */
export function Pauses() {
  const { network } = useApp();
  const now = useNow();
  const contracts = PAUSING.filter((name) => network.has(name));
  const answers = useAnswers(contracts.map((name) => network.query(name, { pauses: {} })));
  const sources = useAnswer(network.query("oracle", { sources: { limit: 40 } }));
  const prices = sources.value?.sources ?? [];
  const paused: Paused[] = contracts.flatMap((contract, at) =>
    (answers[at]?.value?.pauses ?? [])
      .filter((entry) => entry.paused)
      .map((entry) => ({ contract, what: switched(network, entry.switch), until: entry.state.pause?.until })),
  );
  for (const { asset, switch: state } of prices) {
    const until = state.pause?.until;
    if (!state.pause || (until != null && until <= now)) continue;
    paused.push({
      contract: "oracle",
      what: t("the price of {symbol}", { symbol: network.assetOf(asset).symbol }),
      until,
    });
  }
  return (
    <section>
      <h2>{t("Pauses")}</h2>
      {paused.length === 0 ? (
        <Answer of={together(sources, ...answers)} height="2rem">
          {() => <p className="dim">{t("Nothing is paused.")}</p>}
        </Answer>
      ) : (
        <ul>
          {paused.map(({ contract, what, until }) => (
            <li key={contract + what}>
              {until
                ? rich("<b>{what}</b> in the {contract}, by the guardian until {time}", {
                    what,
                    contract,
                    time: formatTime(until, now),
                  })
                : rich("<b>{what}</b> in the {contract}, until the MarsDAO unpauses it", { what, contract })}
            </li>
          ))}
        </ul>
      )}
    </section>
  );
}
