import { type SignedInvoice, verifyPayment } from "mars-sdk";
import type { PaymentResponse } from "mars-sdk/schema/payments";
import { useRef } from "preact/compat";
import { type Answered, useAnswer, useApp, useClosePace, useLoad } from "../../state/hooks";
import { mapAnswer } from "../figures/answer";

/** `payment` is that of the invoice's id. Unless `paid`, it was for another invoice, and this one cannot be paid. */
type Settlement = { payment: PaymentResponse | undefined; paid: boolean };

export function useSettlement(signed: SignedInvoice | undefined): Answered<Settlement> {
  useClosePace();
  const { live, network } = useApp();
  const invoice = signed && { merchant: signed.invoice.merchant, id: signed.invoice.id };
  const answer = useAnswer(invoice && network.query("payments", { invoice }));
  const payment = answer.value?.payment ?? undefined;
  const {
    value: paid,
    error,
    cause,
  } = useLoad(
    ["settlement", signed, payment?.payment],
    signed && payment && (() => verifyPayment(live.rpc, payment, signed)),
  );
  // The open invoice stays on screen while its payment is being verified.
  const before = useRef<Answered<Settlement>>({});
  if (payment && paid === undefined) return error === undefined ? before.current : { error, cause };
  const settlement = mapAnswer(answer, () => ({ payment, paid: paid === true }));
  before.current = payment ? {} : settlement;
  return settlement;
}
