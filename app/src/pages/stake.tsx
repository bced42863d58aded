import type { Network } from "mars-sdk";
import type { StreamResponse, Unbonding } from "mars-sdk/schema/staking";
import { useMemo } from "preact/compat";
import { Link } from "wouter-preact";
import { xmsClaim } from "../actions/claim";
import type { Terms } from "../actions/exchange";
import { formatBalance } from "../actions/preview";
import { stake, unstake } from "../actions/stake";
import { Delegate } from "../features/dao/delegate";
import { Answer, together } from "../features/figures/answer";
import { Source } from "../features/figures/source";
import { ActionButton, ActionStatus } from "../features/forms/action-button";
import { ExchangeForm } from "../features/forms/exchange";
import { rich, t } from "../i18n";
import { canLast, format, formatExact, min, percent } from "../money/amount";
import { formatDuration, formatTime } from "../money/time";
import { useDelegated } from "../portfolio/use-delegated";
import { useAccount, useAnswer, useApp, useNow, useTitle } from "../state/hooks";
import { useWay } from "../state/use-choice";
import { Row } from "../ui/row";
import { Tabs } from "../ui/tabs";

const WAYS = { stake: t("Stake"), unstake: t("Unstake") };
const PLACE = "own stake";
const DAY = 86_400n;

export default function Stake() {
  useTitle(t("Stake"));
  const { network } = useApp();
  const [way, choose] = useWay(WAYS, "stake");
  const apr = network.query("staking", { apr: {} });
  const pool = network.query("staking", { pool: {} });
  const answer = together(useAnswer(apr), useAnswer(pool));
  const points = BigInt(answer.value?.[0].emission_apr_360_days_bps ?? 0);
  const rate = points > 0n && canLast(points) ? percent(points) : undefined;
  const { duration = 0, elapsed = 0 } = answer.value?.[1].emission ?? {};
  const left = formatDuration(duration - elapsed);
  return (
    <>
      <div className="lead">
        <h1>
          {rate
            ? t("Staked XMS earns {percent} a year for the next {duration}", {
                percent: rate,
                duration: left,
              })
            : t("Stake XMS to earn and to vote")}
        </h1>
        <Tabs name={t("Direction")} of={WAYS} chosen={way} choose={choose} />
      </div>
      <div className="desk">
        <Form way={way} />
        <section className="limits">
          <Yours />
          <WithValidators />
          <Answer of={answer}>
            {([, { staked, emission, buy_back }]) => (
              <section>
                <h2>{t("Rewards")}</h2>
                <dl className="facts-list">
                  {rate && <Row name={t("Yearly rate")} value={rate} />}
                  <Row name={t("Emission")} value={t("{amount} XMS a day", { amount: aDay(emission) })} />
                  {elapsed < duration && (
                    <Row name={t("Emission ends")} value={t("in {duration}", { duration: left })} />
                  )}
                  <Row
                    name={t("Buybacks from fees")}
                    value={t("{amount} XMS a day", { amount: aDay(buy_back) })}
                  />
                  <Row name={t("Total staked")} value={`${format(BigInt(staked), 6, 0)} XMS`} />
                </dl>
                {rate && (
                  <p className="dim">
                    {t("The yearly rate is the emission over 360 days, without compounding or buybacks.")}{" "}
                    {t("It falls as more XMS is staked.")}
                  </p>
                )}
                <div className="more">
                  <Source of={[apr, pool]} name={t("the rate")} />
                </div>
              </section>
            )}
          </Answer>
        </section>
      </div>
    </>
  );
}

/** What a stream pays in the next day. */
const aDay = ({ total, duration, left }: StreamResponse) =>
  duration === 0 || left === "0"
    ? "0"
    : format(min((BigInt(total) * DAY) / BigInt(duration), BigInt(left)), 6);

function Form({ way }: { way: keyof typeof WAYS }) {
  const { network } = useApp();
  // The release date is shown to the minute, and the form must not change with every block.
  const minute = Math.floor(useNow() / 60) * 60;
  const exchange = useMemo(
    () => (way === "stake" ? stake(network) : unstake(network, minute)),
    [network, way, minute],
  );
  return <ExchangeForm key={way} exchange={exchange} place={way} />;
}

const staked = (network: Network, amount: string): Terms => ({
  payLabel: t("You stake"),
  pays: [{ asset: network.asset("XMS"), amount: BigInt(amount) }],
  gets: [],
  facts: [],
});

function Yours() {
  const { network } = useApp();
  const account = useAccount();
  const question = account && network.query("staking", { staker: { address: account.address } });
  const answer = useAnswer(question);
  const vested = useAnswer(
    account && network.has("vesting")
      ? network.query("vesting", { account: { address: account.address } })
      : undefined,
  ).value?.power;
  const staking = network.address("staking");
  if (account === undefined) return null;
  const empty = t("You have nothing staked.");
  return (
    <section className="stack">
      <h2>{t("Your stake")}</h2>
      <Answer
        of={answer}
        empty={empty}
        hasContent={({ stake, owed, unbonding }) => stake !== "0" || owed !== "0" || unbonding.length > 0}
      >
        {({ stake, owed, boost, power, delegate, unbonding }) => (
          <div className="stack">
            <dl className="facts-list">
              <Row name={t("Staked")} value={`${format(BigInt(stake), 6)} XMS`} />
              <Row
                name={t("Votes")}
                value={
                  delegate
                    ? t("Delegated to …{delegate}", { delegate: delegate.slice(-5) })
                    : format(BigInt(power), 6, 0)
                }
              />
              <Row name={t("Rewards")} value={`${formatExact(BigInt(owed), 6)} XMS`} />
              {boost ? (
                <Row
                  name={t("Boost")}
                  value={t("{percent} from your membership", { percent: percent(boost) })}
                />
              ) : null}
            </dl>
            {BigInt(owed) > 0n && (
              <div className="row">
                <ActionButton
                  place={PLACE}
                  statusElsewhere
                  quiet
                  review={xmsClaim(network, owed)}
                  calls={[{ contract: staking, msg: { claim: { restake: false } } }]}
                >
                  {t("Claim rewards")}
                </ActionButton>
                <ActionButton
                  place={PLACE}
                  statusElsewhere
                  quiet
                  review={xmsClaim(network, owed, { name: t("Goes to"), value: t("Your stake") })}
                  calls={[{ contract: staking, msg: { claim: { restake: true } } }]}
                >
                  {t("Stake rewards")}
                </ActionButton>
              </div>
            )}
            {unbonding.length > 0 && <Unbondings parts={unbonding} />}
            <Delegate contract="staking" to={delegate ?? undefined} />
            <Link href="/dao">{t("See proposals")}</Link>
          </div>
        )}
      </Answer>
      {vested !== undefined && vested !== "0" && (
        <Link href="/vesting">
          {t("You also have {votes} votes from XMS in vesting.", { votes: format(BigInt(vested), 6, 0) })}
        </Link>
      )}
      <ActionStatus place={PLACE} />
    </section>
  );
}

function WithValidators() {
  const answer = useDelegated(useAccount()?.address);
  if (!answer.value?.length && answer.error === undefined) return null;
  return (
    <section>
      <h2>{t("With validators")}</h2>
      <Answer of={answer}>
        {(holdings) => (
          <dl className="facts-list">
            {holdings.map(({ name, amounts }) => (
              <Row key={name} name={name} value={amounts.map(formatBalance).join()} />
            ))}
          </dl>
        )}
      </Answer>
      <p className="dim">
        {t(
          "This XMS secures the chain, and is separate from your stake here. Manage it and its rewards in your wallet.",
        )}
      </p>
    </section>
  );
}

/** XMS that is unbonding, part by part. */
function Unbondings({ parts }: { parts: Unbonding[] }) {
  const { network } = useApp();
  const now = useNow();
  const staking = network.address("staking");
  const ready = parts.reduce((sum, { amount, release }) => (release <= now ? sum + BigInt(amount) : sum), 0n);
  const total = parts.reduce((sum, { amount }) => sum + BigInt(amount), 0n);
  const rebond = (amount: string, label: string) => (
    <ActionButton
      place={PLACE}
      statusElsewhere
      quiet
      review={staked(network, amount)}
      calls={[{ contract: staking, msg: { rebond: { amount } } }]}
    >
      {label}
    </ActionButton>
  );
  return (
    <>
      <ul className="parts">
        {parts.map(({ amount, release }, at) => (
          <li key={release}>
            <span>
              {release <= now
                ? rich("<b>{amount} XMS</b> can be withdrawn", { amount: format(BigInt(amount), 6) })
                : rich("<b>{amount} XMS</b> is released on {time}", {
                    amount: format(BigInt(amount), 6),
                    time: formatTime(release, now),
                  })}
            </span>
            {at === parts.length - 1 && rebond(amount, t("Stake again"))}
          </li>
        ))}
      </ul>
      {parts.length > 1 && (
        <>
          <p className="dim">{t("Staking again always takes the newest part first.")}</p>
          {rebond(String(total), t("Stake all of them again"))}
        </>
      )}
      {ready > 0n && (
        <ActionButton
          place={PLACE}
          statusElsewhere
          quiet
          review={xmsClaim(network, ready)}
          calls={[{ contract: staking, msg: { withdraw: {} } }]}
        >
          {t("Withdraw")}
        </ActionButton>
      )}
    </>
  );
}
