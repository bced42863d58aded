import { type EffectCallback, useEffect } from "preact/compat";
import { turned } from "../../actions/channels";
import { invoicePlace } from "../../actions/pay-invoice";
import { packetsIn } from "../../chain/packets";
import { t } from "../../i18n";
import { useProgress } from "../../state/hooks";
import { busy } from "../../wallet/transactions";
import { ActionStatus } from "../forms/action-button";
import { Journey, useFate } from "../forms/journey";
import { useSent } from "../transfers/transfers";
import type { Attempt } from "./foreign-payment";

type Props = Attempt & { paid: boolean; whileInFlight: EffectCallback };

/** What became of the last attempt to pay from the asset's chain, also in an earlier visit. Runs on that chain. */
export function ForeignStatus({ signed, asset, paid, whileInFlight }: Props) {
  const step = useProgress(invoicePlace(signed.invoice));
  const { value: earlier = [], error } = useSent([turned(asset.channel)]);
  const fresh = step?.stage === "done" ? packetsIn(step.events) : [];
  const [attempt] = [...fresh, ...earlier]
    .filter(({ memo }) => memo.includes(signed.signature))
    .sort((a, b) => Number(b.sequence) - Number(a.sequence));
  const stage = useFate(attempt).value?.stage ?? "sent";
  const inFlight = busy(step) || (attempt !== undefined && (stage === "sent" || stage === "arrived"));
  useEffect(() => (inFlight ? whileInFlight() : undefined), [inFlight, whileInFlight]);
  // The invoice itself is the receipt.
  if (paid && stage === "arrived") return null;
  if (!paid && !step && !attempt && error !== undefined)
    return (
      <p className="note warn">
        {t("The app cannot check whether you have already paid from {chain}.", { chain: asset.chain.name })}
      </p>
    );
  // Another tab may have tried again since this one did.
  const isOvertaken = inFlight && !busy(step) && attempt !== fresh[0];
  if ((step !== undefined && !isOvertaken) || attempt === undefined)
    return <ActionStatus place={invoicePlace(signed.invoice)} />;
  return (
    <div className="note" role="status">
      <Journey packet={attempt} />
    </div>
  );
}
