// Pays an invoice with an asset on another chain: one transfer there, which the gateway turns into the payment.

import {
  type Asset,
  balance,
  type GatewayPayment,
  gatewayPaymentWays,
  type Network,
  type Querier,
  quoteGatewayPayment,
  Refused,
  type SignedInvoice,
  type Way,
} from "mars-sdk";
import type { Fact } from "../../actions/exchange";
import { type Explanation, explain, explainError } from "../../actions/explain";
import { orderCalls } from "../../actions/gateway";
import { invoiceAmount, invoicePlace } from "../../actions/pay-invoice";
import { choosePayment, type PaymentChoice } from "../../actions/payment-choice";
import { formatAmount } from "../../actions/preview";
import { WAY_NAMES } from "../../actions/trade";
import { chainName } from "../../chain/name";
import { located } from "../../chain/reach";
import { t } from "../../i18n";
import { formatExact } from "../../money/amount";
import type { Foreign } from "../../money/located";
import { useAccount, useAnswer, useNow } from "../../state/hooks";
import { Details } from "../../ui/problem";
import { GetAsset } from "../account/get-asset";
import { useAddressOn, useHome } from "../account/other-chains";
import { ActionButton } from "../forms/action-button";
import { AmountField, BalanceAfter } from "../forms/amount-field";
import { useQuote } from "../forms/use-trade";
import { useConsent, Warning } from "../forms/warning";
import { LazyEscrowWarning } from "../treasury/lazy-escrow-warning";

export type Attempt = { signed: SignedInvoice; asset: Foreign };
export type PaymentProps<A> = {
  signed: SignedInvoice;
  asset: A;
  assets: Asset[];
  choose: (key: string) => void;
  facts: Fact[];
};

type Quoted = PaymentChoice<GatewayPayment & { way?: Way }>;

async function quoteOrRefusal(chain: Querier, network: Network, { signed, asset }: Attempt): Promise<Quoted> {
  try {
    if (asset.symbol === "USDM")
      return { quote: await quoteGatewayPayment(chain, network, signed, asset.local) };
    return choosePayment(await gatewayPaymentWays(chain, network, signed, asset.local));
  } catch (error) {
    if (error instanceof Refused) return { refusal: error.refusal };
    throw error;
  }
}

/** Runs on the asset's chain. */
export function ForeignPayment({ signed, asset, assets, choose, facts }: PaymentProps<Foreign>) {
  const { network } = useHome();
  const now = useNow();
  const account = useAccount();
  const owner = useAddressOn(network.file, "receive").address;
  const { gate } = useAddressOn(asset.chain.file, "sign");
  const had = useAnswer(account && balance(account.address, asset)).value;
  const { value, error, cause } = useQuote([signed, asset.key], (chain) =>
    quoteOrRefusal(chain, network, { signed, asset }),
  );
  const { quote, warning, refusal } = value ?? {};
  const [agreed, agree] = useConsent(warning);
  const paid = quote && { asset, amount: quote.pays.amount };
  const change = quote?.change.amount
    ? [{ ...quote.change, asset: located(network, quote.change.asset) }]
    : [];

  const short = had !== undefined && paid !== undefined && had < paid.amount;
  const words: Explanation | false = refusal
    ? explain(refusal, now, "payments")
    : short
      ? {
          problem: t("You have {amount}.", { amount: formatAmount({ asset, amount: had }) }),
          advice: t("Pay with another asset."),
        }
      : error !== undefined && explainError(cause ?? error, now, "payments");
  const here = chainName(network);
  return (
    <section className="slip">
      <LazyEscrowWarning of={asset.local} />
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
            <Details of={words.details} />
          </div>
        )}
        <Warning of={{ warning }} verb={t("Pay")} agreed={agreed} agree={agree} />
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
          disabled={!agreed}
          consented={agreed}
          calls={quote && paid && owner ? orderCalls(network, paid, quote.action, owner) : []}
          review={
            paid && owner && !words
              ? {
                  pays: [paid],
                  gets: change,
                  warning,
                  order: quote.way,
                  facts: [
                    ...facts,
                    ...(quote.way ? [{ name: t("Route"), value: WAY_NAMES[quote.way] }] : []),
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
