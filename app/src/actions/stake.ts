import { mapQuery, type Network, stakeCall, unstakeCall } from "mars-sdk";
import { t } from "../i18n";
import { formatExact } from "../money/amount";
import { formatDuration, formatTime } from "../money/time";
import type { Exchange, Preview } from "./exchange";
import { formatAmount } from "./preview";

/** Locks XMS to earn rewards and to vote. */
export function stake(network: Network): Exchange {
  const xms = network.asset("XMS");
  return {
    verb: t("Stake"),
    payLabel: t("You stake"),
    pays: [xms],
    gets: [],
    previews: ({ amount }) => [
      mapQuery(network.query("staking", { config: {} }), ({ params }): Preview => {
        const paid = { asset: xms, amount };
        return {
          outcome: {
            pays: [paid],
            label: t("Stake {amount}", { amount: formatAmount(paid) }),
            gets: [],
            facts: [
              { name: t("Takes effect"), value: t("With the next block") },
              { name: t("Unbonding period"), value: formatDuration(params.unbonding) },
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
    verb: t("Unstake"),
    payLabel: t("You unstake"),
    pays: [xms],
    gets: [],
    available: (address) =>
      mapQuery(network.query("staking", { staker: { address } }), (staker) => BigInt(staker.stake)),
    previews: ({ amount }) => [
      mapQuery(network.query("staking", { config: {} }), ({ params }): Preview => {
        const facts = [
          { name: t("Rewards and votes end"), value: t("Now") },
          { name: t("Released on"), value: formatTime(now + params.unbonding, now) },
        ];
        return {
          outcome: {
            pays: [{ asset: xms, amount }],
            gets: [],
            facts,
            label: t("Unstake {amount} XMS", { amount: formatExact(amount, xms.decimals) }),
            calls: () => [unstakeCall(network, amount)],
          },
        };
      }),
    ],
  };
}
