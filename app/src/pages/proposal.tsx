import { voteOf } from "mars-sdk";
import type { Choice, ProposalResponse } from "mars-sdk/schema/governance";
import { Link } from "wouter-preact";
import { AccountGate } from "../features/account/account-gate";
import { Conflicts } from "../features/dao/conflicts";
import { Description } from "../features/dao/description";
import { Message } from "../features/dao/message";
import { statusText } from "../features/dao/status";
import { standing, Tally, useCirculating, whyDefeated } from "../features/dao/tally";
import { Timelock } from "../features/dao/timelock";
import { Trial } from "../features/dao/trial";
import { UnsafeBacking } from "../features/dao/unsafe-backing";
import { useReader } from "../features/dao/use-reading";
import { Voters } from "../features/dao/voters";
import { Answer, together } from "../features/figures/answer";
import { ActionButton, ActionStatus } from "../features/forms/action-button";
import { rich, t } from "../i18n";
import { format } from "../money/amount";
import { formatTime } from "../money/time";
import { isOpen, proposalQuery } from "../proposal/proposal";
import { useAccount, useAnswer, useApp, useNow, useTitle } from "../state/hooks";
import { Missing, usePageNumber } from "../ui/missing";

export default function Proposal() {
  const proposal = usePageNumber();
  const { network } = useApp();
  const answer = useAnswer(proposalQuery(network, proposal));
  return (
    <Answer
      of={answer}
      height="30rem"
      missing={
        <Missing title={t("There is no such proposal")} href="/dao">
          {t("See proposals")}
        </Missing>
      }
    >
      {(found) => <Page key={found.proposal} proposal={found} />}
    </Answer>
  );
}

function Page({ proposal }: { proposal: ProposalResponse }) {
  const now = useNow();
  const { title, proposer, messages } = proposal;
  useTitle(title);

  const circulating = useCirculating(proposal.proposal);
  const readings = messages.map(useReader());
  const open = isOpen(proposal);
  const unqueued = ["pending", "active", "succeeded"].includes(proposal.status);
  return (
    <article className="beside proposal">
      <div className="proposal-head">
        <p className="dim">
          {t("Proposal {proposal} · {status}", {
            proposal: proposal.proposal,
            status: statusText(proposal, now),
          })}
        </p>
        <h1>{title}</h1>
        <p className="dim">{rich("Proposed by <address>{proposer}</address>", { proposer })}</p>
      </div>

      <section className="proposal-body">
        <h2>{messages.length > 0 ? t("What it does") : t("A vote on the text alone")}</h2>
        {messages.length === 0 && <Description of={proposal} />}
        {open && <UnsafeBacking readings={readings} />}
        {open && <Conflicts readings={readings} proposal={proposal.proposal} />}
        <ol>
          {readings.map((reading, at) => (
            // biome-ignore lint/suspicious/noArrayIndexKey: the order of a proposal's messages never changes
            <Message key={at} reading={reading} earlier={readings.slice(0, at)} open={open} />
          ))}
        </ol>

        {proposal.status === "executed" && <Receipts proposal={proposal.proposal} />}
        {messages.length > 0 && open && <Trial id={proposal.proposal} messages={messages} />}
      </section>
      <aside className="slip stack">
        <section>
          <h2>
            {proposal.status === "defeated"
              ? whyDefeated(proposal.tally, proposal.quorum)
              : proposal.status === "pending" || proposal.status === "active"
                ? standing(proposal.tally, proposal.quorum, circulating)
                : statusText(proposal, now)}
          </h2>
          <Tally tally={proposal.tally} quorum={proposal.quorum} />
          <Sides proposal={proposal} />
        </section>
        {circulating && (
          <p>
            {rich(
              "Circulating XMS: <b>{votesFor}</b> for, <b>{against}</b> against. This proposal needs a majority of these votes too. XMS in vesting does not count here.",
              {
                votesFor: format(BigInt(circulating.votes_for), 6, 0),
                against: format(BigInt(circulating.against), 6, 0),
              },
            )}
          </p>
        )}
        {unqueued && <Timelock messages={messages} />}
        <Vote proposal={proposal} />
        <Next proposal={proposal} />
        <Cancel proposal={proposal} />
        <ActionStatus place={`proposal ${proposal.proposal}`} />
      </aside>
      <div className="page">
        {messages.length > 0 && <Description of={proposal} />}
        <Voters proposal={proposal.proposal} />
      </div>
    </article>
  );
}

const SIDES: { name: string; key: keyof ProposalResponse["tally"] }[] = [
  { name: t("For"), key: "votes_for" },
  { name: t("Against"), key: "against" },
  { name: t("Abstained"), key: "abstain" },
];

const Sides = ({ proposal }: { proposal: ProposalResponse }) => (
  <dl className="facts-list sides">
    {SIDES.map(({ name, key }) => (
      <div key={key}>
        <dt className={key}>{name}</dt>
        <dd>{format(BigInt(proposal.tally[key]), 6, 0)}</dd>
      </div>
    ))}
  </dl>
);

const CHOICES: { choice: Choice; name: string }[] = [
  { choice: "for", name: t("For") },
  { choice: "against", name: t("Against") },
  { choice: "abstain", name: t("Abstain") },
];

/** This account's vote, or the buttons to cast it. */
function Vote({ proposal: { proposal, status, snapshot_height } }: { proposal: ProposalResponse }) {
  const { network } = useApp();
  const address = useAccount()?.address;
  const governance = network.address("governance");
  const vote = useAnswer(address ? voteOf(network, proposal, address) : undefined);
  const known = together(
    vote,
    useAnswer(
      address ? network.query("governance", { power: { address, height: snapshot_height } }) : undefined,
    ),
  );
  const given = vote.value?.vote;
  if (given) {
    return (
      <p>
        {rich(
          "{choice, select, for {You voted <b>for</b>} against {You voted <b>against</b>} other {You <b>abstained</b>}} with {votes} XMS.",
          { choice: given.choice, votes: format(BigInt(given.power), 6, 0) },
        )}
      </p>
    );
  }
  if (status !== "active") return null;
  if (address === undefined) return <AccountGate>{null}</AccountGate>;
  if (known.value === undefined) return <Answer of={known}>{() => null}</Answer>;
  const [, { power }] = known.value;
  const votes = format(BigInt(power), 6, 0);
  if (power === "0")
    return (
      <p>
        {t("You had no votes when this was proposed. XMS that you stake now counts for the next proposal.")}{" "}
        <Link href="/stake">{t("Stake XMS")}</Link>
      </p>
    );
  return (
    <section className="stack">
      <p>{rich("You have <b>{votes}</b> votes. A vote cannot be changed.", { votes })}</p>
      <p className="dim">
        {t("Only the XMS that you had staked or in vesting when this was proposed counts.")}
      </p>
      <AccountGate>
        <div className="votes">
          {CHOICES.map(({ choice, name }) => (
            <ActionButton
              key={choice}
              place={`proposal ${proposal}`}
              statusElsewhere
              quiet
              review={{
                pays: [],
                gets: [],
                facts: [{ name: t("Your vote"), value: `${name} · ${votes} XMS` }],
                warning: { text: t("A vote cannot be changed."), severe: false },
              }}
              calls={[{ contract: governance, msg: { vote: { proposal, choice } } }]}
            >
              {name}
            </ActionButton>
          ))}
        </div>
      </AccountGate>
    </section>
  );
}

/** A proposer can withdraw a proposal until voting starts. */
function Cancel({ proposal: { proposal, proposer, status } }: { proposal: ProposalResponse }) {
  const { network } = useApp();
  if (useAccount()?.address !== proposer) return null;
  if (status === "active")
    return <p className="dim small">{t("Voting has started, so you can no longer cancel your proposal.")}</p>;
  return (
    status === "pending" && (
      <ActionButton
        place={`proposal ${proposal}`}
        statusElsewhere
        quiet
        review="none"
        calls={[network.call("governance", { cancel: { proposal } })]}
      >
        {t("Cancel my proposal")}
      </ActionButton>
    )
  );
}

/** The next step, which anybody may take. */
function Next({ proposal }: { proposal: ProposalResponse }) {
  const { network } = useApp();
  const now = useNow();
  const governance = network.address("governance");
  const { proposal: id, status, messages, eta, expires, closed_at } = proposal;
  const act = (name: string, verb: string) => (
    <ActionButton
      place={`proposal ${id}`}
      statusElsewhere
      review="none"
      calls={[{ contract: governance, msg: { [name]: { proposal: id } } }]}
    >
      {verb}
    </ActionButton>
  );
  if (status === "succeeded" && messages.length > 0) {
    return (
      <section className="stack">
        <p>{t("Anyone can queue it for execution until {time}.", { time: formatTime(expires, now) })}</p>
        {act("queue", t("Queue"))}
      </section>
    );
  }
  if (status === "queued" && eta != null && eta <= now)
    return <p>{t("Anyone can execute it once the chain has made 5,000 blocks since it was queued.")}</p>;
  if (status === "queued" && eta != null)
    return <p>{t("Anyone can execute it from {time}.", { time: formatTime(eta, now) })}</p>;
  if (status === "ready") {
    return (
      <section className="stack">
        <p>{t("Anyone can execute it until {time}.", { time: formatTime(expires, now) })}</p>
        {act("execute", t("Execute"))}
      </section>
    );
  }
  return closed_at == null ? null : (
    <p className="dim">
      {statusText(proposal, now)} · {formatTime(closed_at, now)}
    </p>
  );
}

/** The results of the executed messages. */
function Receipts({ proposal }: { proposal: number }) {
  const { network } = useApp();
  const given = useAnswer(network.query("governance", { receipts: { proposal } })).value?.receipts ?? [];
  const told = given.filter((receipt) => receipt.data != null);
  return (
    <p className="note good">
      <b>{t("All messages were executed.")}</b>
      {told.map(
        ({ message, data }) => ` ${t("Message {message} returned {data}.", { message, data: String(data) })}`,
      )}
    </p>
  );
}
