import type { AccountResponse, GrantResponse } from "mars-sdk/schema/vesting";
import { Link } from "wouter-preact";
import { xmsClaim } from "../actions/claim";

import { allReleased, releases } from "../actions/vesting";
import { Connect } from "../features/account/connect";
import { Delegate } from "../features/dao/delegate";
import { Accept, Offer } from "../features/distribution/handover";
import { Answer, together } from "../features/figures/answer";
import { Source } from "../features/figures/source";
import { ActionButton, ActionStatus } from "../features/forms/action-button";
import { rich, t } from "../i18n";
import { format, ratio } from "../money/amount";
import { formatTime } from "../money/time";
import { useAccount, useAnswer, useApp, useNow, useTitle } from "../state/hooks";
import { Meter } from "../ui/meter";
import { Row } from "../ui/row";

const xms = (amount: bigint | string) => `${format(BigInt(amount), 6)} XMS`;

export default function Vesting() {
  useTitle(t("Vesting"));
  const { network } = useApp();
  const account = useAccount();
  const config = useAnswer(network.query("vesting", { config: {} }));
  const question = account && network.query("vesting", { account: { address: account.address } });
  const mine = useAnswer(question);
  if (question === undefined) {
    return (
      <>
        <div className="lead">
          <h1>{t("XMS that is released over time")}</h1>
        </div>
        <div className="stack">
          <p>{t("Connect a wallet to see your vested XMS and your vesting schedule.")}</p>
          <Connect className="button main" />
        </div>
      </>
    );
  }
  return (
    <Answer of={together(config, mine)} height="30rem">
      {([{ launched_at }, found]) => (
        <>
          <Yours account={found} launchedAt={launched_at ?? undefined} />
          <Accept you={found.address} />
          <ActionStatus place="accept" />
          <div className="more">
            <Source of={[question]} name={t("your vesting XMS")} />
          </div>
        </>
      )}
    </Answer>
  );
}

type Props = { account: AccountResponse; launchedAt: number | undefined };

function Yours({ account, launchedAt }: Props) {
  const { network } = useApp();
  const now = useNow();
  const { claimable, locked, grants, harvests, power, delegate, offered_to } = account;
  const [ready, later] = [BigInt(claimable), BigInt(locked)];
  const end = allReleased(account, launchedAt, now);
  if (ready + later === 0n) {
    return (
      <>
        <div className="lead">
          <h1>{t("You have no vesting XMS")}</h1>
        </div>
        <ActionStatus place="vesting" />
        <p>{t("Your launch bonus, XMS from the sale, and liquidity and trading rewards appear here.")}</p>
        {network.has("incentives") && <Link href="/rewards">{t("See your rewards")}</Link>}
      </>
    );
  }
  return (
    <>
      <div className="lead">
        <h1>{t("{amount} can be claimed now", { amount: xms(ready) })}</h1>
      </div>
      <div className="desk">
        <section className="slip stack">
          <Meter
            name={t("Unclaimed")}
            says={t("{amount} now", { amount: xms(ready) })}
            done={ratio(ready, ready + later)}
            from={t("{amount} later", { amount: xms(later) })}
            to={end === undefined ? "" : t("All by {time}", { time: formatTime(end, now) })}
          />
          <ActionButton
            place="vesting"
            statusElsewhere
            disabled={ready === 0n}
            review={xmsClaim(network, ready)}
            calls={[{ contract: network.address("vesting"), msg: { claim: {} } }]}
          >
            {t("Claim {amount}", { amount: xms(ready) })}
          </ActionButton>
          <ActionStatus place="vesting" />
          <dl className="facts-list">
            <Row
              name={t("Votes")}
              value={
                delegate
                  ? t("Delegated to …{delegate}", { delegate: delegate.slice(-5) })
                  : format(BigInt(power), 6, 0)
              }
            />
          </dl>
          <Delegate contract="vesting" to={delegate ?? undefined} />
          <Offer to={offered_to ?? undefined} amount={ready + later} />
        </section>
        <section className="limits">
          {grants.map((grant, at) => (
            // biome-ignore lint/suspicious/noArrayIndexKey: grants have no id, and keep their order
            <Grant key={at} grant={grant} launchedAt={launchedAt} />
          ))}
          {harvests.length > 0 && (
            <section>
              <h2>{t("Rewards")}</h2>
              <ul className="parts">
                {harvests.map(({ next_release, part, parts_left }) => (
                  <li key={parts_left}>
                    <span>
                      {rich(
                        "<b>{amount}</b> on {time}{more, plural, =0 {} one {, then once more after three days} other {, then # more times, every three days}}",
                        { amount: xms(part), time: formatTime(next_release, now), more: parts_left - 1 },
                      )}
                    </span>
                  </li>
                ))}
              </ul>
            </section>
          )}
        </section>
      </div>
    </>
  );
}

/** One grant on the scale of its schedule. */
function Grant({ grant, launchedAt }: { grant: GrantResponse; launchedAt: number | undefined }) {
  const now = useNow();
  const { released, total, schedule } = grant;
  const dates = releases(schedule, launchedAt, now);
  const name =
    dates?.next === undefined
      ? xms(total)
      : t("{amount}, next installment on {time}", { amount: xms(total), time: formatTime(dates.next, now) });
  return (
    <Meter
      name={name}
      says={t("{amount} released", { amount: xms(released) })}
      done={ratio(BigInt(released), BigInt(total))}
      from={dates === undefined ? t("Begins with the launch") : formatTime(dates.from, now)}
      to={dates === undefined ? "" : formatTime(dates.end, now)}
    />
  );
}
