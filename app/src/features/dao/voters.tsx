import type { Choice } from "mars-sdk/schema/governance";
import { useState } from "preact/compat";
import { t } from "../../i18n";
import { format } from "../../money/amount";
import { useAccount, useApp, useSteadyAnswers } from "../../state/hooks";
import { Answer, together } from "../figures/answer";

const PAGE = 30;
const VOTED: Record<Choice, string> = { for: t("For"), against: t("Against"), abstain: t("Abstained") };

/** Who voted how. The contract lists voters by address; of those loaded, the largest come first. */
export function Voters({ proposal }: { proposal: number }) {
  const { network } = useApp();
  const you = useAccount()?.address;
  const [starts, setStarts] = useState<(string | null)[]>([null]);
  const pages = useSteadyAnswers(
    starts.map((start_after) =>
      network.query("governance", { votes: { proposal, start_after, limit: PAGE } }),
    ),
  );
  const ballots = new Map(pages.flatMap(({ value }) => value?.votes ?? []).map((each) => [each.voter, each]));
  const next = pages.at(-1)?.value?.votes[PAGE - 1]?.voter;
  return (
    <section>
      <h2>{t("Voters")}</h2>
      <Answer
        of={pages.length > 0 ? together(...pages) : {}}
        height="3rem"
        hasContent={() => ballots.size > 0}
        empty={t("Nobody has voted.")}
      >
        {() => (
          <ul className="parts">
            {[...ballots.values()]
              .sort((a, b) => Number(BigInt(b.power) - BigInt(a.power)))
              .map(({ voter, choice, power }) => (
                <li key={voter}>
                  <span className="address">{voter === you ? `${voter} (${t("you")})` : voter}</span>
                  <span>
                    {format(BigInt(power), 6, 0)} XMS{" "}
                    <span className={`badge ${choice}`}>{VOTED[choice]}</span>
                  </span>
                </li>
              ))}
          </ul>
        )}
      </Answer>
      {next && (
        <button type="button" className="button quiet" onClick={() => setStarts([...starts, next])}>
          {t("Show more voters")}
        </button>
      )}
    </section>
  );
}
