import { stakeCall, unstakeCall } from "mars-sdk";
import type { Network } from "../chain/network";
import { mapQuery } from "../chain/query";
import { format } from "../money/amount";
import { formatDuration, formatTime } from "../money/time";
import type { Exchange, Preview } from "./exchange";

/** Locks XMS to earn rewards and to vote. */
export function stake(network: Network): Exchange {
  const xms = network.asset("XMS");
  return {
    verb: "Stake",
    payLabel: "You stake",
    pays: [xms],
    gets: [],
    previews: ({ amount }) => [
      mapQuery(network.query("staking", { config: {} }), ({ params }): Preview => {
        const paid = { asset: xms, amount };
        return {
          outcome: {
            pays: [paid],
            gets: [],
            facts: [
              { name: "Takes effect", value: "With the next block" },
              { name: "Unstaking takes", value: formatDuration(params.unbonding) },
            ],
            calls: () => [stakeCall(network, amount)],
          },
        };
      }),
    ],
  };
}

/** Begins to release staked XMS. `now` is the time of the newest block. */
export function unstake(network: Network, now: number): Exchange {
  const xms = network.asset("XMS");
  return {
    verb: "Unstake",
    payLabel: "You unstake",
    pays: [xms],
    gets: [],
    available: (address) =>
      mapQuery(network.query("staking", { staker: { address } }), (staker) => BigInt(staker.stake)),
    previews: ({ amount }) => [
      mapQuery(network.query("staking", { config: {} }), ({ params }): Preview => {
        const facts = [
          { name: "Rewards and votes end", value: "Now" },
          { name: "Released on", value: formatTime(now + params.unbonding, now) },
        ];
        return {
          outcome: {
            pays: [{ asset: xms, amount }],
            gets: [],
            facts,
            label: `Unstake ${format(amount, xms.decimals)} XMS`,
            calls: () => [unstakeCall(network, amount)],
          },
        };
      }),
    ],
  };
}
