import { allProposals } from "mars-sdk";
import type { ProposalSummary, Status } from "mars-sdk/schema/governance";
import { Link } from "wouter-preact";
import { nameOf } from "../chain/describe";
import { DaoFigures } from "../features/dao/dao-figures";
import { statusText } from "../features/dao/status";
import { standing, Tally, useCirculating } from "../features/dao/tally";
import { Answer } from "../features/figures/answer";
import { t } from "../i18n";
import { useAnswer, useApp, useNow, useTitle } from "../state/hooks";

const GROUPS: { name: string; has: Status[] }[] = [
  { name: t("Open for voting"), has: ["active", "pending"] },
  { name: t("Passed"), has: ["succeeded", "queued", "ready"] },
  { name: t("Closed"), has: ["executed", "defeated", "expired", "vetoed", "cancelled"] },
];

export default function Dao() {
  useTitle("MarsDAO");
  const { network } = useApp();
  const answer = useAnswer(allProposals(network));
  return (
    <>
      <div className="lead">
        <h1>{t("MarsDAO proposals")}</h1>
        <Link href="/dao/new" className="button quiet">
          {t("New proposal")}
        </Link>
      </div>
      <div className="beside">
        <div className="slip">
          <Answer
            of={answer}
            height="20rem"
            hasContent={({ proposals }) => proposals.length > 0}
            empty={t("There are no proposals yet. Anyone with enough staked XMS can submit the first one.")}
          >
            {({ proposals }) => (
              <div className="page">
                {GROUPS.map(({ name, has }) => {
                  const all = proposals.filter(({ status }) => has.includes(status));
                  return all.length > 0 && <Group key={name} name={name} proposals={all} />;
                })}
              </div>
            )}
          </Answer>
        </div>
        <DaoFigures />
      </div>
    </>
  );
}

function Group({ name, proposals }: { name: string; proposals: ProposalSummary[] }) {
  const { network } = useApp();
  const now = useNow();
  return (
    <section>
      <h2>{name}</h2>
      <ul className="rows">
        {proposals.map((proposal) => (
          <li key={proposal.proposal} className="proposal-row">
            <div>
              <Link href={`/dao/${proposal.proposal}`}>
                <b>{proposal.title}</b>
              </Link>
              <p className="dim">
                {t("Proposal {proposal} · {status}", {
                  proposal: proposal.proposal,
                  status: statusText(proposal, now),
                })}
                {` · ${t("by {proposer}", { proposer: nameOf(network, proposal.proposer) })}`}
                {proposal.status === "active" && <Standing proposal={proposal} />}
              </p>
            </div>
            <Tally tally={proposal.tally} quorum={proposal.quorum} />
          </li>
        ))}
      </ul>
    </section>
  );
}

function Standing({ proposal: { proposal, tally, quorum } }: { proposal: ProposalSummary }) {
  return ` · ${standing(tally, quorum, useCirculating(proposal))}`;
}
