import type { Calls } from "mars-sdk";
import { balance } from "mars-sdk";
import type { ReactNode } from "preact/compat";
import type { Terms } from "../../actions/exchange";
import { useAccount, useAnswers, useApp, useProgress } from "../../state/hooks";
import { InView } from "../../ui/in-view";
import type { Confirmed } from "../../wallet/transactions";
import { AccountGate } from "../account/account-gate";
import { GetAsset } from "../account/get-asset";
import { NetworkFee, useRehearsal } from "./network-fee";
import { Review, useReviewer } from "./review";
import { busy, TransactionStatus } from "./transaction-status";

type Props = {
  /** Identifies the transaction, so that it is found again after a reload. */
  place: string;
  calls: Calls;
  disabled?: boolean;
  /** One of several small actions. Unlike a main button, it is not simulated before it is pressed. */
  quiet?: boolean;
  /** What to confirm before the wallet opens; the button is off until that is known. "none" only if no funds move. */
  review: Terms | "none" | undefined;
  /** Whether the page has already asked for consent to the review's warning. */
  consented?: boolean;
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
  review,
  consented = false,
  statusElsewhere = false,
  children,
}: Props) {
  const { transactions } = useApp();
  const account = useAccount();
  const step = useProgress(place);
  const [reviewer, setReviewer] = useReviewer(step);
  // A passkey's prompt shows neither the action nor the fee, so the app must.
  const bare = account?.wallet === "Passkey" ? { pays: [], gets: [], facts: [] } : undefined;
  const terms = review === "none" ? bare : review;
  const closed = disabled || review === undefined;
  const rehearsed = !quiet && !closed && !busy(step) && step?.stage !== "done";
  const rehearsal = useRehearsal(rehearsed ? calls : undefined);
  const pays = (rehearsal.failure?.kind !== "no fee" && rehearsal.failure && terms?.pays) || [];
  const balances = useAnswers(account ? pays.map(({ asset }) => balance(account.address, asset)) : []);
  const lacks = pays.find(({ amount }, at) => (balances[at]?.value ?? amount) < amount)?.asset;
  const send = (confirmed: Confirmed) => {
    if (account !== undefined) void transactions.send(place, account.address, confirmed);
  };
  return (
    <div className="act">
      {rehearsed && <NetworkFee of={rehearsal} terms={terms} />}
      {lacks && <GetAsset asset={lacks} />}
      <AccountGate pays={terms?.pays}>
        <button
          type="button"
          className={quiet ? "button quiet" : "button main"}
          disabled={closed || busy(step) || rehearsal.failure !== undefined}
          onClick={() => (terms ? setReviewer(account?.address) : send({ calls, prices: rehearsal.prices }))}
        >
          {children}
        </button>
      </AccountGate>
      {account && reviewer === account.address && (
        <Review
          action={review === "none" && children}
          current={terms && { ...terms, calls }}
          consented={consented}
          confirm={send}
          close={() => setReviewer(undefined)}
        />
      )}
      {!statusElsewhere && step !== undefined && (
        <InView on={step.stage}>
          <TransactionStatus step={step} />
        </InView>
      )}
    </div>
  );
}

/** Status of the last transaction of a place. */
export function ActionStatus({ place }: { place: string }) {
  const step = useProgress(place);
  return step === undefined ? null : (
    <InView on={step.stage}>
      <TransactionStatus step={step} />
    </InView>
  );
}
