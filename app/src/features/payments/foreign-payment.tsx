// Pays an invoice with an asset on another chain: one transfer there, which the gateway turns into the payment.

import {
  type Asset,
  balance,
  type GatewayPayment,
  quoteGatewayPayment,
  type Refusal,
  Refused,
  type SignedInvoice,
} from "mars-sdk";
import { turned } from "../../actions/channels";
import type { Fact, Terms } from "../../actions/exchange";
import { explain } from "../../actions/explain";
import { orderCalls } from "../../actions/gateway";
import { invoiceAmount, invoicePlace } from "../../actions/pay-invoice";
import { formatAmount } from "../../actions/preview";
import { chainName } from "../../chain/name";
import { type Packet, packetsIn } from "../../chain/packets";
import { located } from "../../chain/reach";
import { t } from "../../i18n";
import { formatExact } from "../../money/amount";
import type { Foreign } from "../../money/located";
import { useAccount, useAnswer, useNow, useProgress } from "../../state/hooks";
import { GetAsset } from "../account/get-asset";
import { useAddressOn, useHome } from "../account/other-chains";
import { ActionButton, ActionStatus } from "../forms/action-button";
import { AmountField, BalanceAfter } from "../forms/amount-field";
import { Journey, useFate } from "../forms/journey";
import { useQuote } from "../forms/use-trade";
import { useValued } from "../forms/use-valued";
import { useSent } from "../transfers/transfers";

type Attempt = { signed: SignedInvoice; asset: Foreign };
export type PaymentProps<A> = {
  signed: SignedInvoice;
  asset: A;
  assets: Asset[];
  choose: (key: string) => void;
  facts: Fact[];
};

/** Runs on the asset's chain. */
export function ForeignPayment({ signed, asset, assets, choose, facts }: PaymentProps<Foreign>) {
  const { network } = useHome();
  const now = useNow();
  const account = useAccount();
  const owner = useAddressOn(network.file, "receive").address;
  const { gate } = useAddressOn(asset.chain.file, "sign");
  const had = useAnswer(account && balance(account.address, asset)).value;
  const { value: { quote, refusal } = {}, error } = useQuote<{ quote?: GatewayPayment; refusal?: Refusal }>(
    [signed, asset.key],
    (chain) =>
      quoteGatewayPayment(chain, network, signed, asset.local).then(
        (quote) => ({ quote }),
        (error) => (error instanceof Refused ? { refusal: error.refusal } : Promise.reject(error)),
      ),
  );
  const paid = quote && { asset, amount: quote.pays.amount };
  const change = quote?.change.amount
    ? [{ ...quote.change, asset: located(network, quote.change.asset) }]
    : [];
  const due = { asset: network.asset("USDM"), amount: BigInt(signed.invoice.usdm) };
  const valued = useValued<Terms>(paid && { pays: [paid], gets: [due, ...change], facts: [] });
  const attempt = useAttempt({ signed, asset });
  const stage = useFate(attempt).value?.stage ?? "sent";
  if (attempt && (stage === "sent" || stage === "arrived")) return null;

  const short = had !== undefined && paid !== undefined && had < paid.amount;
  const words = refusal
    ? explain(refusal, now, "payments")
    : short
      ? {
          problem: t("You have {amount}.", { amount: formatAmount({ asset, amount: had }) }),
          advice: t("Pay with another asset."),
        }
      : error !== undefined && { problem: t("There is no quote for this."), advice: error };
  const here = chainName(network);
  return (
    <section className="slip">
      <AmountField
        label={t("You pay")}
        value={paid ? formatExact(paid.amount, asset.decimals) : ""}
        amount={paid?.amount}
        assets={assets.map((each) => located(network, each))}
        asset={asset}
        choose={choose}
      >
        <BalanceAfter asset={asset} now={had} change={paid && -paid.amount} />
      </AmountField>
      <div className="says">
        {words && (
          <div className="note bad">
            <b>{words.problem}</b> {words.advice} {short && <GetAsset asset={asset} />}
          </div>
        )}
        <p className="dim">
          {t(
            "The payment usually arrives within a minute. If the invoice has expired or been paid by then, you are refunded in full on {there}.",
            { there: asset.chain.name },
          )}
        </p>
      </div>
      {gate ?? (
        <ActionButton
          place={invoicePlace(signed.invoice)}
          statusElsewhere
          calls={quote && paid && owner ? orderCalls(network, paid, quote.action, owner) : []}
          review={
            valued && owner && !words
              ? {
                  ...valued,
                  gets: change,
                  facts: [
                    ...facts,
                    { name: t("Change and shop refunds go to"), value: `${owner} (${here})` },
                  ],
                }
              : undefined
          }
        >
          {t("Pay {amount}", { amount: invoiceAmount(signed.invoice) })}
        </ActionButton>
      )}
    </section>
  );
}

/** The account's last transfer for this invoice, also from an earlier visit. */
function useAttempt({ signed, asset }: Attempt): Packet | undefined {
  const step = useProgress(invoicePlace(signed.invoice));
  const earlier = useSent([turned(asset.channel)]).value ?? [];
  const fresh = step?.stage === "done" ? packetsIn(step.events) : [];
  return [...fresh, ...earlier].find(({ memo }) => memo.includes(signed.signature));
}

/** What became of the last attempt to pay from the asset's chain, on which it runs. */
export function ForeignStatus(props: Attempt) {
  const place = invoicePlace(props.signed.invoice);
  const step = useProgress(place);
  const attempt = useAttempt(props);
  if (step !== undefined || attempt === undefined) return <ActionStatus place={place} />;
  return (
    <div className="note" role="status">
      <Journey packet={attempt} />
    </div>
  );
}
