import { allPools } from "mars-sdk";
import { Link } from "wouter";
import { rich, t } from "../i18n";
import { Answer } from "../ui/answer";
import { useAnswer, useApp, useFarms, useTitle } from "../ui/hooks";
import { PoolFigures, PoolMethods } from "../ui/pool-figures";
import { PoolRow } from "../ui/pool-row";
import { Source } from "../ui/source";

export default function Pools() {
  useTitle(t("Pools"));
  const { network } = useApp();
  const question = allPools(network);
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
