import { useMemo, useState } from "react";
import { Link, useParams } from "wouter";

import { farm, fundedPerDay, waits } from "../actions/farm";
import { owned, provide, withdraw } from "../actions/liquidity";
import type { PoolResponse as Farm } from "../chain/schema/incentives";
import type { PoolResponse } from "../chain/schema/swap";
import { format, formatSignificant, parseDecimal, percent } from "../money/amount";
import { formatDuration } from "../money/time";
import { Answer } from "../ui/answer";
import { ExchangeForm } from "../ui/exchange";
import { useAccount, useAnswer, useApp, useFarms, useNow, useTitle } from "../ui/hooks";
import { PoolPrices } from "../ui/pool-prices";
import { Row } from "../ui/row";
import { Source } from "../ui/source";
import { Tabs } from "../ui/tabs";

const WAYS = { provide: "Provide", withdraw: "Withdraw" };
const WITH_FARM = { ...WAYS, farm: "Earn XMS" };
const FARM = { stake: "Stake", unstake: "Unstake" };
const FORMS = { both: "Both assets", one: "One asset" };

export default function Pool() {
  const pool = Number(useParams<{ id: string }>().id);
  const { network } = useApp();
  const question = network.query("swap", { pool: { pool } });
  return <Answer of={useAnswer(question)}>{(found) => <Page pool={found} />}</Answer>;
}

function Page({ pool }: { pool: PoolResponse }) {
  const { network } = useApp();
  const now = useNow();
  const symbols = pool.assets.map(({ asset }) => network.assetOf(asset).symbol);
  const name = symbols.join(" and ");
  useTitle(name);
  const [base, quote] = symbols;
  const price = pool.prices[0]?.low;
  const [way, setWay] = useState<keyof typeof WITH_FARM>("provide");
  const found = useFarms()?.find((each) => each.pool === pool.pool);
  const hasStake = useHasStake(pool.pool);
  return (
    <>
      <div className="lead">
        <div>
          <p className="dim">
            Pool {pool.pool} · {percent(pool.fee.total)} fee
            {pool.opened != null && ` · open for ${formatDuration(now - pool.opened)}`}
          </p>
          <h1>
            {price === undefined
              ? `${name}: empty`
              : `1 ${base} is ${formatSignificant(parseDecimal(price), 18)} ${quote}`}
          </h1>
        </div>
        {found || hasStake ? (
          <Tabs name="Direction" of={WITH_FARM} chosen={way} choose={setWay} />
        ) : (
          <Tabs name="Direction" of={WAYS} chosen={way === "farm" ? "provide" : way} choose={setWay} />
        )}
      </div>
      <div className="desk">
        {way === "farm" ? (
          <FarmForms pool={pool} />
        ) : (
          <Forms pool={pool} way={way} earns={found !== undefined && fundedPerDay(found) > 0n} />
        )}
        <section className="limits">
          <Holdings pool={pool} />
          {found && <Rewards farm={found} />}
          <PoolPrices pool={pool} />
        </section>
      </div>
    </>
  );
}

/** Whether the account has staked LP tokens of the pool, which the DAO may have taken off the list since. */
function useHasStake(pool: number): boolean {
  const { network } = useApp();
  const address = useAccount()?.address;
  const asks = address !== undefined && network.has("incentives");
  const mine = useAnswer(asks ? network.query("incentives", { staker: { address } }) : undefined).value;
  return mine?.stakes.some((stake) => stake.pool === pool && stake.lp !== "0") ?? false;
}

type FormsProps = { pool: PoolResponse; way: keyof typeof WAYS; earns: boolean };

function Forms({ pool, way, earns }: FormsProps) {
  const { network } = useApp();
  const [stake, setStake] = useState(true);
  const [form, setForm] = useState<keyof typeof FORMS>("both");
  const exchange = useMemo(
    () =>
      way === "provide"
        ? provide(network, pool, form === "one", earns && stake)
        : withdraw(network, pool, form === "one"),
    [network, pool, way, form, earns, stake],
  );
  return (
    <div className="stack">
      <Tabs name="Assets" of={FORMS} chosen={form} choose={setForm} />
      {way === "provide" && earns && (
        <label>
          <input type="checkbox" checked={stake} onChange={(event) => setStake(event.target.checked)} /> Stake
          it as well, to earn XMS
        </label>
      )}
      <ExchangeForm key={way + form} exchange={exchange} place={`${way} ${pool.pool}`} />
    </div>
  );
}

function FarmForms({ pool }: { pool: PoolResponse }) {
  const { network } = useApp();
  const [way, setWay] = useState<keyof typeof FARM>("stake");
  const exchange = useMemo(() => farm(network, pool, way), [network, pool, way]);
  return (
    <div className="stack">
      <Tabs name="Stake or unstake" of={FARM} chosen={way} choose={setWay} />
      <ExchangeForm key={way} exchange={exchange} place={`${way} ${pool.pool}`} />
    </div>
  );
}

/** What staked liquidity of this pool earns. */
function Rewards({ farm }: { farm: Farm }) {
  return (
    <section>
      <h2>Rewards</h2>
      <dl className="facts-list">
        <Row name="For all who stake" value={`${format(fundedPerDay(farm), 6)} XMS a day`} />
        <Row name="Staked" value={`${format(BigInt(farm.staked), 6)} LP`} />
      </dl>
      {waits(farm) && (
        <p className="dim">Rewards begin once {format(BigInt(farm.min_staked), 6)} LP are staked.</p>
      )}
      <div className="more">
        <Link href="/rewards">See your rewards</Link>
      </div>
    </section>
  );
}

function Holdings({ pool }: { pool: PoolResponse }) {
  const { network } = useApp();
  const account = useAccount();
  const mine = useAnswer(account && owned(pool, account.address)).value;
  return (
    <section>
      <h2>Reserves</h2>
      <dl className="facts-list">
        {pool.assets.map(({ asset, decimals }, at) => (
          <div key={network.assetOf(asset).key}>
            <dt>{network.assetOf(asset).symbol}</dt>
            <dd>
              {format(BigInt(pool.reserves[at] ?? 0), decimals)}
              {mine && mine.lp > 0n && (
                <span className="dim"> · yours: {format(mine.amounts[at] ?? 0n, decimals)}</span>
              )}
            </dd>
          </div>
        ))}
      </dl>
      <div className="more">
        <Source of={[network.query("swap", { pool: { pool: pool.pool } })]} name="the reserves" />
      </div>
    </section>
  );
}
