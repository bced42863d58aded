import { mapQuery, type Network, pay } from "mars-sdk";
import type { PoolResponse as Farm } from "mars-sdk/schema/incentives";
import type { PoolResponse } from "mars-sdk/schema/swap";
import { t } from "../i18n";
import { format, formatShare } from "../money/amount";
import type { Exchange, Outcome, Preview } from "./exchange";
import { shares } from "./pool-share";

const DAY = 86_400n;

/** uxms that a pool has for a day, if enough is staked. */
export function fundedPerDay({ stream }: Farm): bigint {
  const over = stream.duration === 0 || stream.left === "0";
  return over ? 0n : (BigInt(stream.total) * DAY) / BigInt(stream.duration);
}

/** Whether too little is staked for rewards. */
export const waits = ({ staked, min_staked }: Farm) => BigInt(staked) < BigInt(min_staked);

/** Stakes LP tokens for rewards, or withdraws them. */
export function farm(network: Network, pool: PoolResponse, way: "stake" | "unstake"): Exchange {
  const contract = network.address("incentives");
  const lp = shares(network, pool);
  const staking = way === "stake";

  const outcome = (amount: bigint, found: Farm | undefined): Outcome => {
    const all = BigInt(found?.staked ?? 0) + amount;
    const stakes = [
      { name: t("Share of the pool's rewards"), value: formatShare(amount, all) },
      {
        name: t("Rewards of the pool"),
        value: t("{amount} XMS a day", { amount: format(found ? fundedPerDay(found) : 0n, 6) }),
      },
      { name: t("Can be withdrawn"), value: t("At any time") },
    ];
    return {
      pays: [{ asset: lp, amount }],
      gets: [],
      facts: staking ? stakes : [{ name: t("Rewards end"), value: t("Now; what you earned stays yours") }],

      calls: () =>
        staking
          ? [pay(contract, { asset: lp, amount }, { deposit: {} })]
          : [{ contract, msg: { withdraw: { pool: pool.pool, lp: amount.toString() } } }],
    };
  };

  return {
    verb: staking ? t("Stake") : t("Unstake"),
    payLabel: staking ? t("You stake") : t("You unstake"),
    pays: [lp],
    gets: [],
    ...(!staking && {
      available: (address: string) =>
        mapQuery(network.query("incentives", { staker: { address } }), ({ stakes }) =>
          BigInt(stakes.find((stake) => stake.pool === pool.pool)?.lp ?? 0),
        ),
    }),
    previews: ({ amount }) => [
      mapQuery(
        network.query("incentives", { pools: {} }),
        ({ pools }): Preview => ({
          outcome: outcome(
            amount,
            pools.find((each) => each.pool === pool.pool),
          ),
        }),
      ),
    ],
  };
}
