// Warnings for messages that do less than their description says, until their contract is migrated.

import { t } from "../../i18n";
import { isObject } from "../../proposal/json";
import { executedBy, type Reading } from "../../proposal/read";
import { useNeedsEqualQuorums, usePausedPoolsTakeDeposits } from "../../state/use-older";

export function OlderRule({ reading }: { reading: Reading }) {
  const sets = (contract: string, path: string[]) =>
    executedBy(reading).some(
      ({ call }) =>
        call?.contract === contract &&
        path.reduce((value, name) => (isObject(value) ? value[name] : undefined), call.message) !== undefined,
    );
  return (
    <>
      {sets("swap", ["pause", "switch", "swap"]) && <PoolPause />}
      {["quorum", "heavy_quorum"].some((name) => sets("governance", ["update_params", "params", name])) && (
        <Quorums />
      )}
    </>
  );
}

function PoolPause() {
  if (!usePausedPoolsTakeDeposits()) return null;
  return (
    <p className="note warn">
      {t(
        "Until the swap contract is upgraded, this does not stop deposits, which can trade one asset for the other. They have their own pause.",
      )}
    </p>
  );
}

function Quorums() {
  if (!useNeedsEqualQuorums()) return null;
  return (
    <p className="note warn">
      {t(
        "Until the MarsDAO is upgraded, a light proposal can pass against the stakers if the two quorums differ.",
      )}
    </p>
  );
}
