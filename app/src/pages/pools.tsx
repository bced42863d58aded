import { allPools } from "mars-sdk";
import { Link } from "wouter";
import { Answer } from "../ui/answer";
import { useAnswer, useApp, useFarms, useTitle } from "../ui/hooks";
import { PoolFigures, PoolMethods } from "../ui/pool-figures";
import { PoolRow } from "../ui/pool-row";
import { Source } from "../ui/source";

export default function Pools() {
  useTitle("Pools");
  const { network } = useApp();
  const question = allPools(network);
  const answer = useAnswer(question);
  const farms = useFarms();

  return (
    <>
      <div className="lead">
        <h1>Pools</h1>
        <p className="dim">
          Liquidity providers earn the fees of their pool.
          {farms && farms.length > 0 && (
            <>
              {" "}
              Some pools earn XMS too. <Link href="/rewards">See your rewards</Link>
            </>
          )}
        </p>
      </div>
      <Answer of={answer} empty="There is no pool yet." hasContent={({ pools }) => pools.length > 0}>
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
              <Source of={[question]} name="the pools" />
            </div>
          </>
        )}
      </Answer>
    </>
  );
}
