import { rewardClaim } from "../../actions/claim";
import { t } from "../../i18n";
import { format } from "../../money/amount";
import { useApp } from "../../state/hooks";
import { ActionButton, ActionStatus } from "../forms/action-button";

/** Collects the uxms that are `owed` for stakes in pools. */
export function Harvest({ stakes }: { stakes: { pool: number; owed: string }[] }) {
  const { network } = useApp();
  const earned = stakes.filter((stake) => stake.owed !== "0");
  const owed = earned.reduce((sum, stake) => sum + BigInt(stake.owed), 0n);
  const msg = { harvest: { pools: earned.map((stake) => stake.pool) } };
  return (
    <>
      {owed > 0n && (
        <ActionButton
          place="harvest"
          statusElsewhere
          quiet
          review={rewardClaim(network, owed)}
          calls={[{ contract: network.address("incentives"), msg }]}
        >
          {t("Collect {amount} XMS", { amount: format(owed, 6) })}
        </ActionButton>
      )}
      <ActionStatus place="harvest" />
    </>
  );
}
