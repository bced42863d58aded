import { claimsOf } from "mars-sdk";
import type { ClaimEntry } from "mars-sdk/schema/treasury";
import { claimTerms } from "../../actions/claim";

import { exitClaim } from "../../actions/exit";
import { formatAmount } from "../../actions/preview";
import { listOf, rich, t } from "../../i18n";
import { format, formatExact } from "../../money/amount";
import { formatTime } from "../../money/time";
import { useAccount, useAnswer, useApp, useNow } from "../../state/hooks";
import { ActionButton, ActionStatus } from "../forms/action-button";
import { useStranded } from "../forms/use-stranded";
import { useValued } from "../forms/use-valued";

/** The number of claims that one settlement may pay. */
const MAX_SETTLED = 30;

/** The redemption queue in total, and the claims of this account. */
export function Queue() {
  const { network } = useApp();
  const account = useAccount();
  const treasury = network.address("treasury");
  const { value: queue } = useAnswer(network.query("treasury", { queue: {} }));
  const { value: settled } = useAnswer(
    network.query("treasury", { simulate_settle: { limit: MAX_SETTLED } }),
  );
  const mine = useAnswer(account && claimsOf(network, account.address)).value?.claims;
  if (queue === undefined) return null;
  const due = settled?.receipt?.claims ?? [];
  const pays = due.reduce((sum, claim) => sum + BigInt(claim.burned), 0n);
  const xmsFor = (claims: typeof due) => ({
    asset: network.asset("XMS"),
    amount: claims.reduce((sum, { paid }) => sum + BigInt(paid), 0n),
  });
  const own = due.filter(({ owner }) => owner === account?.address);
  return (
    <section className="stack">
      <h2>
        {queue.waiting === "0"
          ? t("The queue is empty")
          : t("{amount} USDM in the queue", { amount: format(BigInt(queue.waiting), 6) })}
      </h2>
      <ActionStatus place="queue" />
      {mine?.map((claim) => (
        <Claim key={claim.id} claim={claim} head={queue.head} />
      ))}
      {pays > 0n && (
        <ActionButton
          place="queue"
          statusElsewhere
          quiet
          review={claimTerms(own.length > 0 ? [xmsFor(own)] : [], {
            name: t("Paid to the queue in total"),
            value: formatAmount(xmsFor(due)),
          })}
          calls={[{ contract: treasury, msg: { settle: { limit: MAX_SETTLED } } }]}
        >
          {t("Pay out {amount} USDM", { amount: formatExact(pays, 6) })}
        </ActionButton>
      )}
    </section>
  );
}

function Claim({ claim, head }: { claim: ClaimEntry; head: number }) {
  const { network } = useApp();
  const now = useNow();
  const { value } = useAnswer(network.query("treasury", { simulate_cancel: { id: claim.id } }));
  const fee = value?.receipt ? BigInt(value.receipt.fee) : undefined;
  const exit = useAnswer(exitClaim(network, claim.id)).value;
  const usdm = (amount: bigint) => ({ asset: network.asset("USDM"), amount });
  const valued = useValued(
    exit && { pays: [usdm(BigInt(claim.usdm))], gets: exit.paid, facts: exit.facts, deal: exit.deal },
  );
  const exitTerms = useStranded(valued).terms;
  const ahead = Math.max(0, claim.id - head);
  return (
    <div className="claim">
      <p>
        {rich(
          "<b>Your {amount} USDM</b> {ahead, plural, =0 {are next} =1 {are second in line} other {have # claims ahead}}.",
          { amount: formatExact(BigInt(claim.usdm), 6), ahead },
        )}{" "}
        {fee === undefined
          ? null
          : fee === 0n
            ? t("Cancelling is free.")
            : t("Cancelling costs {amount} USDM, and is free from {time}.", {
                amount: formatExact(fee, 6),
                time: formatTime(claim.free_from, now),
              })}
      </p>
      <ActionButton
        place="queue"
        statusElsewhere
        review={
          fee === undefined
            ? undefined
            : {
                pays: [],
                gets: [usdm(BigInt(claim.usdm) - fee)],
                facts: [{ name: t("Fee"), value: formatAmount(usdm(fee)) }],
              }
        }
        quiet
        calls={[{ contract: network.address("treasury"), msg: { cancel: { id: claim.id } } }]}
      >
        {t("Cancel")}
      </ActionButton>
      {exit && (
        <ActionButton
          place="queue"
          statusElsewhere
          quiet
          review={exitTerms}
          calls={(deadline) => [exit.call(deadline)]}
        >
          {t("Cash out for {list}", { list: listOf(exit.paid.map(formatAmount)) })}
        </ActionButton>
      )}
    </div>
  );
}
