import { type AssetAmount, bankBalances } from "mars-sdk";
import type { ReactNode } from "preact/compat";

import { t } from "../../i18n";
import { useAccount, useAnswer, useApp, useLive } from "../../state/hooks";
import { Connect } from "./connect";
import { FeeHelp } from "./fee-help";
import { useLocalFees } from "./use-local-fees";

/** Shows its children once the account can send; before that, the first thing that is missing. */
export function AccountGate({ pays, children }: { pays?: AssetAmount[] | undefined; children: ReactNode }) {
  const live = useLive();
  const account = useAccount();
  const unfunded = useUnfunded();
  const awaitsFees = useLocalFees(unfunded);
  if (live.connection === "wrong chain") {
    return (
      <button type="button" className="button main" disabled>
        {t("Wrong chain")}
      </button>
    );
  }
  if (account === undefined) return <Connect className="button main" />;
  if (awaitsFees) return <div className="wait" role="status" aria-label={t("Loading")} />;
  return unfunded ? <FeeHelp pays={pays} /> : children;
}

/** Whether the account has nothing of any fee coin. */
export function useUnfunded(): boolean {
  const { network } = useApp();
  const account = useAccount();
  const coins = useAnswer(account && bankBalances(account.address, network)).value;
  return (
    coins !== undefined && network.feeCoins.every(({ denom, average }) => average > 0 && !coins.get(denom))
  );
}
