import { type Appraised, chooseWay, paymentRefusal, type Refusal, type Ways } from "mars-sdk";
import type { Terms } from "./exchange";
import { warningAmong } from "./trade";

/** With neither a quote nor a refusal, the pools cannot fill the amount. */
export type PaymentChoice<Q> = { quote?: Q; warning?: Terms["warning"]; refusal?: Refusal | undefined };

/** The package's choice among the ways to pay an invoice. */
export function choosePayment<Q extends Appraised>(ways: Ways<Q>): PaymentChoice<Q> {
  const policy = { purpose: "payment" } as const;
  const quote = chooseWay(ways, policy)?.quote;
  return quote ? { quote, warning: warningAmong(ways, quote, policy) } : { refusal: paymentRefusal(ways) };
}
