import { knownPools } from "mars-sdk";
import { Link } from "wouter-preact";
import { Answer } from "../features/figures/answer";
import { Source } from "../features/figures/source";
import { OtherPools } from "../features/pools/other-pools";
import { PoolFigures, PoolMethods } from "../features/pools/pool-figures";
import PoolRow from "../features/pools/pool-row";
import { rich, t } from "../i18n";
import { useAnswer, useApp, useFarms, useTitle } from "../state/hooks";

export default function Pools() {
  useTitle(t("Pools"));
  const { network } = useApp();
  const question = knownPools(network);
  const answer = useAnswer(question);
  const farms = useFarms();

  return (
    <>
      <div className="lead">
        <h1>{t("Pools")}</h1>
        <p className="dim">
          {t("Liquidity providers earn the fees of their pool.")}
          {farms && farms.length > 0 && (
            <>
              {" "}
              {rich("Some pools earn XMS too. <link>See your rewards</link>", {
                link: <Link href="/rewards" />,
              })}
            </>
          )}
        </p>
      </div>
      <Answer of={answer} empty={t("There is no pool yet.")} hasContent={({ pools }) => pools.length > 0}>
        {({ pools }) => (
          <>
            <ul className="rows pools">
              {pools.map((pool) => (
                <PoolRow key={pool.pool} pool={pool}>
                  {pool.opened != null && <PoolFigures pool={pool} />}
                </PoolRow>
              ))}
            </ul>
            <OtherPools known={pools} />
            <PoolMethods />
            <div className="more">
              <Source of={[question]} name={t("the pools")} />
            </div>
          </>
        )}
      </Answer>
    </>
  );
}
