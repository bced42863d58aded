import {
  type Asset,
  balance,
  type Network,
  type PaymentQuote,
  payCall,
  paymentWays,
  type SignedInvoice,
} from "mars-sdk";
import { useState } from "preact/compat";
import type { Outcome } from "../../actions/exchange";
import { type Explanation, explain, explainError } from "../../actions/explain";
import { invoiceAmount, invoicePlace } from "../../actions/pay-invoice";
import { choosePayment, type PaymentChoice } from "../../actions/payment-choice";
import { formatAmount } from "../../actions/preview";
import { DEFAULT_TOLERANCE, readTolerance } from "../../actions/price-limits";
import { isFixedMint, outcomeOf, WAY_NAMES } from "../../actions/trade";
import { t } from "../../i18n";
import { formatExact } from "../../money/amount";
import { useAccount, useAnswer, useApp, useNow } from "../../state/hooks";
import { Details } from "../../ui/problem";
import { Sheet } from "../../ui/sheet";
import { useLacking } from "../account/fee-help";
import { AddFundsButton, CheckedReceive } from "../account/fund-buttons";
import { ActionButton } from "../forms/action-button";
import { AmountField, BalanceAfter } from "../forms/amount-field";
import { Facts } from "../forms/facts";
import { useRehearsal } from "../forms/network-fee";
import { useQuote } from "../forms/use-trade";
import { useConsent, Warning } from "../forms/warning";
import type { PaymentProps } from "./foreign-payment";

function paymentOutcome(network: Network, quote: PaymentQuote): Outcome {
  const outcome = outcomeOf(network, quote, "get");
  if (quote.way !== "mint") return outcome;
  const change =
    quote.change.amount > 0n ? [{ name: t("Your change"), value: formatAmount(quote.change) }] : [];
  // A mint takes all that it is sent, and returns any tolerance as change.
  const exact = change.length === 0 && isFixedMint(quote);
  return { ...outcome, exact, facts: [{ name: t("Route"), value: WAY_NAMES.mint }, ...change] };
}

/** USDM needs no quote. */
export const payInUsdm = (network: Network, signed: SignedInvoice) => (deadline: number) => {
  const amount = BigInt(signed.invoice.usdm);
  return [payCall(network, network.asset("USDM"), signed, { route: [], amount }, deadline)];
};

/** Pays an invoice with an asset on this chain. */
export function LocalPayment({ signed, asset, assets, choose, facts }: PaymentProps<Asset>) {
  const { network } = useApp();
  const account = useAccount();
  const now = useNow();
  const usdm = network.asset("USDM");
  const [tolerance, setTolerance] = useState(DEFAULT_TOLERANCE);
  const [receiving, setReceiving] = useState<bigint>();
  const slippage = readTolerance(tolerance);
  const amount = BigInt(signed.invoice.usdm);
  const quoted = useQuote<PaymentChoice<PaymentQuote>>(
    [signed, asset.key, slippage.points],
    asset === usdm
      ? undefined
      : (chain) =>
          paymentWays(chain, network, signed, asset, { tolerance: slippage.points }).then(choosePayment),
  );
  // The last quote stays while the next one loads, but it must not outlast a change of asset.
  const quote = quoted.value?.quote?.pays.asset.key === asset.key ? quoted.value.quote : undefined;
  /** The most that the payment may cost. */
  const cost = asset === usdm ? { asset, amount } : quote?.maxPaid;
  const { invoice, signature } = signed;
  const verdict = useAnswer(
    network.query("payments", {
      simulate_pay: { invoice, signature, asset: usdm.id, amount: invoice.usdm, route: [] },
    }),
  );
  const trade = quote && { ...paymentOutcome(network, quote), warning: quoted.value?.warning };
  const expected = (quote?.pays ?? cost)?.amount;
  const stale = (cost !== undefined && verdict.value === undefined) || quoted.stale === true;
  const failed = [verdict, quoted].find(({ error }) => error !== undefined);
  const failure = failed && (failed.cause ?? failed.error);
  const unpayable = quoted.value && !quoted.value.quote && !quoted.value.refusal && !quoted.stale;
  const [agreed, agree] = useConsent(trade?.warning);
  const { value: had, error: unread } = useAnswer(account && balance(account.address, asset));
  // The button waits for all that decides whether and where it appears, so that it does not move under a finger.
  const awaitsQuote = cost === undefined && (quoted.value === undefined || quoted.stale === true);
  const awaitsTerms = failure === undefined && (verdict.value === undefined || awaitsQuote);
  const isLoading = account !== undefined && (awaitsTerms || (had === undefined && unread === undefined));
  const calls = quote?.calls ?? (cost ? payInUsdm(network, signed) : []);
  const refusal = verdict.value?.refusal ?? quoted.value?.refusal;
  const short = had !== undefined && cost !== undefined && had < cost.amount;
  const lacking = useLacking(cost);
  const words: Explanation | undefined = short
    ? {
        problem: t("You have {amount}.", { amount: formatAmount({ asset, amount: had }) }),
        advice: t("Receive {amount}, or pay with another asset.", {
          amount: formatAmount({ asset, amount: lacking }),
        }),
      }
    : refusal
      ? explain(refusal, now, "payments")
      : failure !== undefined
        ? explainError(failure, now, "payments")
        : undefined;
  const place = invoicePlace(signed.invoice);
  const { fee } = useRehearsal(cost && !words ? calls : undefined);

  return (
    <section className="slip">
      <AmountField
        label={t("You pay")}
        value={expected === undefined ? "" : formatExact(expected, asset.decimals)}
        amount={expected}
        assets={assets}
        asset={asset}
        choose={(next) => {
          choose(next);
          agree(false);
        }}
        stale={stale}
      >
        <BalanceAfter asset={asset} now={had} change={expected && -expected} fee={fee} />
      </AmountField>
      <div className="says">
        {words && (
          <div className={short ? "note warn" : "note bad"}>
            <b>{words.problem}</b> {words.advice}
            <Details of={words.details} />
            {short && account && (
              <div className="row">
                <button
                  type="button"
                  className="button quiet"
                  onClick={() => setReceiving(asset === usdm ? lacking : 0n)}
                >
                  {t("Receive")}
                </button>
                <AddFundsButton />
              </div>
            )}
          </div>
        )}
        {unpayable && (
          <p className="note bad">
            {t("The pools cannot swap this much {symbol} now. Pay with another asset.", {
              symbol: asset.symbol,
            })}
          </p>
        )}
        {trade && (
          <>
            <Facts
              of={trade}
              tolerance={trade.exact && !slippage.problem ? undefined : tolerance}
              set={(text) => {
                setTolerance(text);
                agree(false);
              }}
            />
            <Warning of={trade} verb={t("Pay")} agreed={agreed} agree={agree} />
          </>
        )}
      </div>
      {!short && !isLoading && (
        <ActionButton
          place={place}
          statusElsewhere
          disabled={
            cost === undefined ||
            words !== undefined ||
            !verdict.value?.receipt ||
            stale ||
            (trade !== undefined && slippage.problem !== undefined) ||
            !agreed
          }
          consented={agreed}
          calls={calls}
          review={
            expected === undefined || words
              ? undefined
              : {
                  pays: [{ asset, amount: expected }],
                  gets: [],
                  facts: [...facts, ...(trade?.facts ?? [])],
                  warning: trade?.warning,
                }
          }
        >
          {t("Pay {amount}", { amount: invoiceAmount(signed.invoice) })}
        </ActionButton>
      )}
      {/* It outlasts its button, which goes when enough money has arrived. */}
      {receiving !== undefined && account && (
        <Sheet title={t("Receive")} close={() => setReceiving(undefined)}>
          <CheckedReceive address={account.address} amount={receiving} />
        </Sheet>
      )}
    </section>
  );
}
