import { balance } from "mars-sdk";
import type { PoolResponse } from "mars-sdk/schema/swap";
import { shares } from "../../actions/pool-share";
import { useAccount, useAnswers, useApp } from "../../state/hooks";
import { mapAnswer, together } from "../figures/answer";

/** The account's liquidity in each of these pools, with the rewards that it has earned. None without an account. */
export function useLiquidity(pools: PoolResponse[]) {
  const { network } = useApp();
  const address = useAccount()?.address;
  const held = useAnswers(
    address === undefined ? [] : pools.map((pool) => balance(address, shares(network, pool))),
  );
  const staker = useAnswers(
    address !== undefined && network.has("incentives")
      ? [network.query("incentives", { staker: { address } })]
      : [],
  );
  return mapAnswer(together(together(...held), ...staker), ([held, staker]) =>
    pools.map((pool, at) => {
      const stake = staker?.stakes.find((each) => each.pool === pool.pool);
      return { pool, held: held[at] ?? 0n, staked: BigInt(stake?.lp ?? 0), earned: BigInt(stake?.owed ?? 0) };
    }),
  );
}
