import { knownPools } from "mars-sdk";
import type { PoolResponse as Farm, StakeResponse } from "mars-sdk/schema/incentives";
import { Link } from "wouter-preact";
import { fundedPerDay, waits } from "../actions/farm";
import { Answer, together } from "../features/figures/answer";
import { Source } from "../features/figures/source";
import { Harvest } from "../features/pools/harvest";
import { TradeRewards } from "../features/pools/trade-rewards";
import { listOf, rich, t } from "../i18n";
import { format } from "../money/amount";
import { useAccount, useAnswer, useAnswers, useApp, useFarms, useTitle } from "../state/hooks";

export default function Rewards() {
  useTitle(t("Rewards"));
  const { network } = useApp();
  const account = useAccount();
  const farms = network.query("incentives", { pools: {} });
  const pools = useAnswer(knownPools(network));
  const staker = useAnswers(
    account ? [network.query("incentives", { staker: { address: account.address } })] : [],
  );
  const mine = staker[0]?.value;
  const names = (pool: number) => {
    const assets = pools.value?.pools.find((each) => each.pool === pool)?.assets;
    return assets
      ? listOf(assets.map(({ asset }) => network.assetOf(asset).symbol))
      : t("Pool {pool}", { pool });
  };
  return (
    <>
      <div className="lead">
        <h1>{t("Earn XMS for liquidity and trades")}</h1>
        <p className="dim">
          {t(
            "One sixtieth of a reward is paid immediately, and the remainder in installments every three days.",
          )}
          {network.has("vesting") && (
            <>
              {" "}
              <Link href="/vesting">{t("See what was released")}</Link>
            </>
          )}
        </p>
      </div>
      <div className="limits">
        <section className="stack">
          <h2>{t("Liquidity")}</h2>
          <Answer
            of={together(useAnswer(farms), pools, ...staker)}
            empty={t("No pool earns rewards yet.")}
            hasContent={([{ pools }]) => pools.length > 0}
          >
            {([{ pools }]) => (
              <ul className="rows">
                {pools.map((farm) => (
                  <FarmRow
                    key={farm.pool}
                    farm={farm}
                    name={names(farm.pool)}
                    mine={mine?.stakes.find((stake) => stake.pool === farm.pool)}
                  />
                ))}
              </ul>
            )}
          </Answer>
          <Unlisted stakes={mine?.stakes ?? []} names={names} />
          <Harvest stakes={mine?.stakes ?? []} />
          <div className="more">
            <Source of={[farms]} name={t("the rewards")} />
          </div>
        </section>
        <TradeRewards />
      </div>
    </>
  );
}

type Props = { farm: Farm; name: string; mine: StakeResponse | undefined };

function FarmRow({ farm, name, mine }: Props) {
  return (
    <li>
      <Link href={`/pools/${farm.pool}`} className="row-link">
        <span className="row-text">
          <b>{name}</b>
          <span className="dim">
            {mine && mine.lp !== "0"
              ? t("You have staked {amount} LP", { amount: format(BigInt(mine.lp), 6) })
              : t("You have no stake in this pool")}
          </span>
        </span>
        <span className="row-end">
          <b>{t("{amount} XMS a day", { amount: format(fundedPerDay(farm), 6, 0) })}</b>
          {waits(farm) && (
            <span className="dim">
              {t("once {amount} LP are staked", { amount: format(BigInt(farm.min_staked), 6, 0) })}
            </span>
          )}
          {mine && (
            <span className="dim">
              {t("You earned {amount} XMS", { amount: format(BigInt(mine.owed), 6) })}
            </span>
          )}
        </span>
      </Link>
    </li>
  );
}

/** Stakes in pools that the DAO has taken off the list. */
function Unlisted({ stakes, names }: { stakes: StakeResponse[]; names: (pool: number) => string }) {
  const farms = useFarms();
  return stakes
    .filter(({ pool, lp }) => lp !== "0" && farms?.every((farm) => farm.pool !== pool))
    .map(({ pool, lp }) => (
      <p key={pool} className="dim">
        {rich("{name} no longer earns rewards. <link>Unstake your {amount} LP</link>", {
          name: names(pool),
          link: <Link href={`/pools/${pool}?way=farm`} />,
          amount: format(BigInt(lp), 6),
        })}
      </p>
    ));
}
