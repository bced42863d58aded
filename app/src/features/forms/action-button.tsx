import type { Calls } from "mars-sdk";
import type { ReactNode } from "react";
import { useAccount, useApp, useProgress } from "../../state/hooks";
import { AccountGate } from "../account/account-gate";
import { busy, TransactionStatus } from "./transaction-status";

type Props = {
  /** Identifies the transaction, so that it is found again after a reload. */
  place: string;
  calls: Calls;
  disabled?: boolean;
  quiet?: boolean;
  /** The page shows `ActionStatus` itself, because this button may be gone by then. */
  statusElsewhere?: boolean;
  children: ReactNode;
};

/** A button that signs and sends a transaction, with its status below. */
export function ActionButton({
  place,
  calls,
  disabled = false,
  quiet = false,
  statusElsewhere = false,
  children,
}: Props) {
  const { transactions } = useApp();
  const account = useAccount();
  const step = useProgress(place);
  const send = () => {
    if (account !== undefined) void transactions.send(place, account.address, calls);
  };
  return (
    <div className="act">
      <AccountGate>
        <button
          type="button"
          className={quiet ? "button quiet" : "button main"}
          disabled={disabled || busy(step)}
          onClick={send}
        >
          {children}
        </button>
      </AccountGate>
      {!statusElsewhere && step !== undefined && <TransactionStatus step={step} />}
    </div>
  );
}

/** Status of the last transaction of a place. */
export function ActionStatus({ place }: { place: string }) {
  const step = useProgress(place);
  return step === undefined ? null : <TransactionStatus step={step} />;
}
