import { mapQuery } from "mars-sdk";
import { delegations, unbondings } from "../chain/modules";
import { mapAnswer, together } from "../features/figures/answer";
import { t } from "../i18n";
import { formatTime } from "../money/time";
import { type Answered, useAnswers, useApp, useNow } from "../state/hooks";
import { type Holding, some } from "./holdings";

/** The account's XMS with validators. Only a chain that XMS secures is asked. */
export function useDelegated(address: string | undefined): Answered<Holding[]> {
  const { network } = useApp();
  const now = useNow();
  const xms = network.asset("XMS");
  const secured = network.file.staking?.staking_tokens.some(({ denom }) => denom === xms.coin);
  const holding = (name: string, amount: bigint): Holding[] =>
    amount > 0n ? [{ name, href: "/stake", amounts: some(xms, amount) }] : [];
  const answers = useAnswers(
    secured && address !== undefined
      ? [
          mapQuery(delegations(address), (all) =>
            holding(
              t("Delegated to validators"),
              all.reduce((sum, amount) => sum + amount, 0n),
            ),
          ),
          mapQuery(unbondings(address), (all) => {
            const parts = new Map<string, bigint>();
            for (const { amount, release } of all.toSorted((a, b) => a.release - b.release)) {
              const name = t("Unbonding from validators until {time}", { time: formatTime(release, now) });
              parts.set(name, (parts.get(name) ?? 0n) + amount);
            }
            return [...parts].flatMap(([name, amount]) => holding(name, amount));
          }),
        ]
      : [],
  );
  return mapAnswer(together(...answers), (all) => all.flat());
}
