import { type Asset, allPools, assetKey, type Network } from "mars-sdk";
import type { PoolResponse } from "mars-sdk/schema/swap";
import { useMemo } from "react";
import { Link } from "wouter";
import { swap } from "../actions/swap";
import { Answer } from "../features/figures/answer";
import { ExchangeForm } from "../features/forms/exchange";
import { PoolRow } from "../features/pools/pool-row";
import { rich, t } from "../i18n";
import { useAccount, useAnswer, useApp, useTitle } from "../state/hooks";

export default function Swap() {
  useTitle(t("Swap"));
  const { network } = useApp();
  const answer = useAnswer(allPools(network));
  const empty = (
    <p>
      {rich("There is no pool with liquidity yet. <link>See all pools</link>", {
        link: <Link href="/pools" />,
      })}
    </p>
  );
  return (
    <>
      <div className="lead">
        <h1>{t("Swap")}</h1>
      </div>
      <Answer
        of={answer}
        height="30rem"
        empty={empty}
        hasContent={({ pools }) => traded(network, pools).length > 1}
      >
        {({ pools }) => <Desk pools={pools} />}
      </Answer>
    </>
  );
}

function Desk({ pools }: { pools: PoolResponse[] }) {
  const { network } = useApp();
  const account = useAccount()?.address;
  const rewards = useAnswer(
    network.has("incentives") ? network.query("incentives", { pools: {} }) : undefined,
  ).value;
  // Recording a trade for rewards costs gas, so it is done only while there is a budget.
  const miner = rewards !== undefined && rewards.trades !== "0" ? account : undefined;
  const exchange = useMemo(() => {
    const assets = traded(network, pools);
    const [first, ...others] = assets;
    return swap(network, pools, assets, first ? [...others, first] : [], miner);
  }, [network, pools, miner]);
  return (
    <div className="desk">
      <ExchangeForm exchange={exchange} place="swap" />
      <section className="limits">
        <div>
          <h2>{t("Pools")}</h2>
          <ul className="rows">
            {pools.map((pool) => (
              <PoolRow key={pool.pool} pool={pool} />
            ))}
          </ul>
        </div>
        <p className="dim">{t("The app compares every route through these pools and uses the best one.")}</p>
        {miner !== undefined && (
          <p className="dim">
            {rich("Your trades can earn XMS. <link>See your rewards</link>", {
              link: <Link href="/rewards" />,
            })}
          </p>
        )}
      </section>
    </div>
  );
}

/** Assets that a pool with liquidity has, USDM first. */
function traded(network: Network, pools: PoolResponse[]): Asset[] {
  const open = pools.filter((pool) => pool.opened != null);
  const keys = new Set(open.flatMap((pool) => pool.assets.map(({ asset }) => assetKey(asset))));
  const assets = [...keys].map((key) => network.assetOf(key));
  return assets.sort((a, b) => Number(b.symbol === "USDM") - Number(a.symbol === "USDM"));
}
