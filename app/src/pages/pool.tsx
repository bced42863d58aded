import type { PoolResponse as Farm } from "mars-sdk/schema/incentives";
import type { PoolResponse } from "mars-sdk/schema/swap";
import { Link } from "wouter-preact";
import { farm, fundedPerDay, waits } from "../actions/farm";
import { type Liquidity, provide, withdraw } from "../actions/liquidity";
import { underlying } from "../actions/pool-share";
import { Answer } from "../features/figures/answer";
import { Source } from "../features/figures/source";
import { ExchangeForm } from "../features/forms/exchange";
import { Harvest } from "../features/pools/harvest";
import { PoolFigures, PoolMethods } from "../features/pools/pool-figures";
import { PoolPrices } from "../features/pools/pool-prices";
import { useLiquidity } from "../features/pools/use-liquidity";
import { useValues } from "../features/treasury/use-values";
import { t } from "../i18n";
import { format, formatDollars, formatSignificant, parseDecimal, percent } from "../money/amount";
import { dollarValue } from "../money/dollars";
import { formatDuration } from "../money/time";
import { useAnswer, useApp, useFarms, useNow, useTitle } from "../state/hooks";
import { useChoice, useWay } from "../state/use-choice";
import { Missing, usePageNumber } from "../ui/missing";
import { Row } from "../ui/row";
import { Tabs } from "../ui/tabs";

const WAYS = { provide: t("Provide"), withdraw: t("Withdraw") };
const WITH_FARM = { ...WAYS, farm: t("Earn XMS") };
const FARM = { stake: t("Stake"), unstake: t("Unstake") };
const FORMS = { both: t("Both assets"), one: t("One asset") };

export default function Pool() {
  const pool = usePageNumber();
  const { network } = useApp();
  const question = network.query("swap", { pool: { pool } });
  return (
    <Answer
      of={useAnswer(question)}
      missing={
        <Missing title={t("There is no such pool")} href="/pools">
          {t("See all pools")}
        </Missing>
      }
    >
      {(found) => <Page pool={found} />}
    </Answer>
  );
}

function Page({ pool }: { pool: PoolResponse }) {
  const { network } = useApp();
  const now = useNow();
  const symbols = pool.assets.map(({ asset }) => network.assetOf(asset).symbol);
  const name = symbols.join(" / ");
  useTitle(name);
  const [base, quote] = symbols;
  const price = pool.prices[0]?.low;
  const [asked, setWay] = useWay(WITH_FARM, "provide");
  const farms = useFarms();
  const found = farms?.find((each) => each.pool === pool.pool);
  const liquidity = useLiquidity([pool]);
  const mine = liquidity.value?.[0];
  // The DAO may have taken the pool off the list since.
  const hasFarm = found !== undefined || (mine !== undefined && mine.staked + mine.earned > 0n);
  const way = asked === "farm" && !hasFarm ? "provide" : asked;
  const isKnown = farms !== undefined || asked !== "farm" || !network.has("incentives");
  return (
    <>
      <div className="lead">
        <div>
          <p className="dim">
            {t("Pool {pool} · {percent} fee", { pool: pool.pool, percent: percent(pool.fee.total) })}
            {pool.opened != null &&
              ` · ${t("opened {duration} ago", { duration: formatDuration(now - pool.opened) })}`}
          </p>
          <h1>{name}</h1>
          <p className="dim">
            {price === undefined
              ? t("Empty")
              : t("1 {base} is {amount} {quote}", {
                  base,
                  amount: formatSignificant(parseDecimal(price), 18),
                  quote,
                })}
          </p>
        </div>
        <Tabs
          name={t("Direction")}
          of={(hasFarm ? WITH_FARM : WAYS) as typeof WITH_FARM}
          chosen={way}
          choose={setWay}
        />
      </div>
      <div className="desk">
        <Answer of={isKnown ? liquidity : {}} height="24rem">
          {([mine]) =>
            mine &&
            (way === "farm" ? (
              <FarmForms pool={pool} earned={mine.earned} isListed={found !== undefined} />
            ) : (
              <Forms
                pool={pool}
                mine={mine}
                way={way}
                earns={found !== undefined && fundedPerDay(found) > 0n}
              />
            ))
          }
        </Answer>
        <section className="limits">
          {mine && mine.held + mine.staked > 0n && <Yours pool={pool} mine={mine} />}
          <div>
            <PoolFigures pool={pool} />
            <PoolMethods />
          </div>
          <Holdings pool={pool} />
          {found && <Rewards farm={found} />}
          <PoolPrices pool={pool} />
        </section>
      </div>
    </>
  );
}

type FormsProps = { mine: Liquidity; pool: PoolResponse; way: keyof typeof WAYS; earns: boolean };

function Forms({ pool, mine, way, earns }: FormsProps) {
  const { network } = useApp();
  const [stake, setStake] = useChoice("stake", { yes: true, no: false }, "yes");
  const [form, setForm] = useChoice("assets", FORMS, "both");
  const exchange =
    way === "provide"
      ? provide(network, pool, form === "one", earns && stake === "yes")
      : withdraw(network, pool, form === "one", mine);
  return (
    <div className="stack">
      <Tabs name={t("Assets")} of={FORMS} chosen={form} choose={setForm} />
      {way === "provide" && earns && (
        <label>
          <input
            type="checkbox"
            checked={stake === "yes"}
            onChange={(event) => setStake(event.currentTarget.checked ? "yes" : "no")}
          />{" "}
          {t("Stake it as well, to earn XMS")}
        </label>
      )}
      <ExchangeForm key={way + form} exchange={exchange} place={`${way} ${pool.pool}`} />
    </div>
  );
}

function FarmForms({ pool, earned, isListed }: { pool: PoolResponse; earned: bigint; isListed: boolean }) {
  const { network } = useApp();
  const [chosen, setWay] = useChoice("farm", FARM, "stake");
  const way = isListed ? chosen : "unstake";
  return (
    <div className="stack">
      {isListed && <Tabs name={t("Stake or unstake")} of={FARM} chosen={way} choose={setWay} />}
      <ExchangeForm key={way} exchange={farm(network, pool, way)} secondary place={`${way} ${pool.pool}`} />
      {earned > 0n && <p>{t("You earned {amount} XMS", { amount: format(earned, 6) })}</p>}
      <Harvest stakes={[{ pool: pool.pool, owed: String(earned) }]} />
    </div>
  );
}

/** What staked liquidity of this pool earns. */
function Rewards({ farm }: { farm: Farm }) {
  return (
    <section>
      <h2>{t("Rewards")}</h2>
      <dl className="facts-list">
        <Row
          name={t("Shared by all stakers")}
          value={t("{amount} XMS a day", { amount: format(fundedPerDay(farm), 6) })}
        />
        <Row name={t("Staked")} value={`${format(BigInt(farm.staked), 6)} LP`} />
      </dl>
      {waits(farm) && (
        <p className="dim">
          {t("Rewards begin once {amount} LP are staked.", { amount: format(BigInt(farm.min_staked), 6) })}
        </p>
      )}
      <div className="more">
        <Link href="/rewards">{t("See your rewards")}</Link>
      </div>
    </section>
  );
}

function Yours({ pool, mine: { held, staked } }: { pool: PoolResponse; mine: Liquidity }) {
  const amounts = underlying(useApp().network, pool, held + staked);
  const prices = useValues().value;
  return (
    <section>
      <h2>{t("Your liquidity")}</h2>
      <dl className="facts-list">
        <Row name={t("Worth")} value={formatDollars(prices && dollarValue(amounts, prices))} />
        {amounts.map(({ asset, amount }) => (
          <Row key={asset.key} name={asset.symbol} value={formatSignificant(amount, asset.decimals)} />
        ))}
        <Row name={t("In your wallet")} value={`${format(held, 6)} LP`} />
        <Row name={t("Staked")} value={`${format(staked, 6)} LP`} />
      </dl>
    </section>
  );
}

function Holdings({ pool }: { pool: PoolResponse }) {
  const { network } = useApp();
  const [pay, get] = pool.assets.map(({ asset }) => encodeURIComponent(network.assetOf(asset).symbol));
  return (
    <section>
      <h2>{t("Reserves")}</h2>
      <dl className="facts-list">
        {pool.assets.map(({ asset, decimals }, at) => (
          <Row
            key={network.assetOf(asset).key}
            name={network.assetOf(asset).symbol}
            value={formatSignificant(BigInt(pool.reserves[at] ?? 0), decimals)}
          />
        ))}
      </dl>
      <div className="more">
        {pool.opened != null && <Link href={`/swap?pay=${pay}&get=${get}`}>{t("Swap")}</Link>}
        <Source of={[network.query("swap", { pool: { pool: pool.pool } })]} name={t("the reserves")} />
      </div>
    </section>
  );
}
