import { allProposals } from "mars-sdk";
import type { ProposalSummary } from "mars-sdk/schema/governance";
import type { RecoveryResponse } from "mars-sdk/schema/treasury";
import { Link } from "wouter";
import type { Paused } from "../chain/pauses";
import { ALERTS_EVERY, PauseLines, Unchecked, usePauses } from "../features/treasury/pauses";
import { rich, t } from "../i18n";
import { formatDollars } from "../money/amount";
import { formatTime } from "../money/time";
import { useAnswer, useApp, useLoad, useNow } from "../state/hooks";

/** How long a condition must hold to start a recovery, in seconds. */
const RECOVERY_AFTER = 86_400;
const CONDITIONS = [
  ["depeg", t("USDM trades below {price}.", { price: formatDollars(950_000n) })],
  ["shortage", t("The XMS reserve cannot pay the redemption queue.")],
  ["no_price", t("XMS has no price, and redemptions are waiting.")],
] as const;
/** More pauses than this would push the page off a phone's screen. */
const LISTED = 4;

/** Tells holders above every page what could change the value of their USDM. */
export default function Alerts() {
  const { live, network } = useApp();
  const proposals = useLoad(
    ["proposals"],
    network.has("governance") ? () => live.query(allProposals(network)) : undefined,
    { every: ALERTS_EVERY },
  );
  const pauses = usePauses();
  const recovery = useAnswer(network.query("treasury", { recovery: {} }));
  return (
    <Banner
      proposals={proposals.value?.proposals ?? []}
      pauses={pauses.value?.found ?? []}
      incomplete={pauses.value?.incomplete || [proposals, recovery].some(({ error }) => error !== undefined)}
      recovery={recovery.value}
    />
  );
}

type Props = {
  proposals: ProposalSummary[];
  pauses: Paused[];
  recovery: RecoveryResponse | undefined;
  incomplete: boolean;
};

export function Banner({ proposals, pauses, recovery, incomplete }: Props) {
  const now = useNow();
  const queued = proposals.filter(
    ({ heavy, status }) => heavy && (status === "queued" || status === "ready"),
  );
  const timers = CONDITIONS.flatMap(([name, words]) => {
    const clock = !recovery?.running && recovery?.clocks[name];
    return clock ? { words, time: formatTime(Math.max(now, clock.since + RECOVERY_AFTER), now) } : [];
  });
  const noticed = Boolean(recovery?.running) || queued.length + timers.length + pauses.length > 0;
  if (!noticed && !incomplete) return null;
  return (
    <section className="band" role="status" aria-label={t("Notice to holders")}>
      {recovery?.running && (
        <p>{rich("<b>The treasury is in recovery.</b> Minting and redemption are stopped until it ends.")}</p>
      )}
      {timers.map(({ words, time }) => (
        <p key={words}>
          <b>{words}</b>{" "}
          {t("If this lasts, recovery starts on {time} at the earliest, and stops minting and redemption.", {
            time,
          })}
        </p>
      ))}
      {queued.map(({ proposal, title, eta, expires }) => (
        <p key={proposal}>
          {rich("<b>A major change is queued:</b> <link>proposal {proposal}, “<bdi>{title}</bdi>”</link>.", {
            proposal,
            title,
            link: <Link href={`/dao/${proposal}`} />,
          })}{" "}
          {eta != null && eta > now
            ? t("Anyone can execute it from {time}.", { time: formatTime(eta, now) })
            : t("Anyone can execute it until {time}.", { time: formatTime(expires, now) })}
        </p>
      ))}
      <PauseLines of={pauses.slice(0, LISTED)} />
      {pauses.length > LISTED && (
        <details>
          <summary>{t("More pauses: {count}", { count: pauses.length - LISTED })}</summary>
          <PauseLines of={pauses.slice(LISTED)} />
        </details>
      )}
      {incomplete && <Unchecked />}
      {noticed && (
        <p>
          {rich("<link>The exit is open:</link> you can exchange USDM for your share of the assets.", {
            link: <Link href="/mint?way=exit" />,
          })}
        </p>
      )}
    </section>
  );
}
