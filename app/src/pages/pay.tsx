import "../ui/look/payments.css";

import {
  type Asset,
  allPools,
  balance,
  gatewayFeatures,
  type InvoiceDetails,
  type Network,
  type PaymentQuote,
  parseLink,
  payCall,
  paymentWays,
  type SignedInvoice,
} from "mars-sdk";
import type { MerchantResponse, PaymentResponse } from "mars-sdk/schema/payments";
import { type FormEvent, useEffect, useState } from "react";
import { Link } from "wouter";
import type { Outcome } from "../actions/exchange";
import { explain } from "../actions/explain";
import { detailFacts } from "../actions/invoice-details";
import { lossWarning } from "../actions/loss";
import { invoiceAmount, invoicePlace } from "../actions/pay-invoice";
import { choosePayment, type PaymentChoice } from "../actions/payment-choice";
import { formatAmount } from "../actions/preview";
import { DEFAULT_TOLERANCE, readTolerance } from "../actions/price-limits";
import { settles } from "../actions/till";
import { outcomeOf, pooledAssets, WAY_NAMES } from "../actions/trade";
import { useUnfunded } from "../features/account/account-gate";
import { Connect } from "../features/account/connect";
import { GetAsset } from "../features/account/get-asset";
import { isHandheld, KeplrLink } from "../features/account/keplr-link";
import { OnChain } from "../features/account/other-chains";
import { Answer, together } from "../features/figures/answer";
import { ActionButton, ActionStatus } from "../features/forms/action-button";
import { AmountField, BalanceAfter } from "../features/forms/amount-field";
import { Facts } from "../features/forms/facts";
import { useRehearsal } from "../features/forms/network-fee";
import { busy } from "../features/forms/transaction-status";
import { useQuote } from "../features/forms/use-trade";
import { useConsent, Warning } from "../features/forms/warning";
import { ForeignPayment, ForeignStatus, type PaymentProps } from "../features/payments/foreign-payment";
import { DetailList, useDetails } from "../features/payments/invoice-details";
import { ShopName, ShopWarnings } from "../features/payments/shop";
import { rich, t } from "../i18n";
import { formatExact } from "../money/amount";
import { type Foreign, isForeign } from "../money/located";
import { formatCountdown, formatTime } from "../money/time";
import {
  useAccount,
  useAnswer,
  useApp,
  useLoad,
  useNextTime,
  useNow,
  useProgress,
  useTitle,
} from "../state/hooks";
import { useForeignAssets } from "../state/use-reach";

/** What a payment link opens. */
export default function Pay() {
  useTitle(t("Payment"));
  const { network } = useApp();
  const [link, set] = useState(location.href);
  useEffect(() => {
    const changed = () => set(location.href);
    window.addEventListener("hashchange", changed);
    return () => window.removeEventListener("hashchange", changed);
  }, []);
  const signed = parseLink(link);
  if (signed === undefined) return <Paste open={set} />;
  if (signed.chainId !== network.file.chain_id || signed.contract !== network.address("payments")) {
    return (
      <div className="lead">
        <h1>{t("This payment is for another network")}</h1>
      </div>
    );
  }
  return <Payment key={link} signed={signed} />;
}

function Paste({ open }: { open: (link: string) => void }) {
  const [typed, type] = useState("");
  const submit = (event: FormEvent) => {
    event.preventDefault();
    open(typed);
  };
  return (
    <>
      <div className="lead">
        <h1>{t("Pay a shop")}</h1>
      </div>
      <form className="slip input narrow" onSubmit={submit}>
        <label htmlFor="link">{t("Payment link")}</label>
        <input id="link" value={typed} onChange={(event) => type(event.target.value.trim())} />
        {typed !== "" && parseLink(typed) === undefined && (
          <p className="note bad">{t("This is not a complete payment link. Copy it from the shop again.")}</p>
        )}
        <button type="submit" className="button main" disabled={parseLink(typed) === undefined}>
          {t("Open")}
        </button>
        <p className="dim">{t("Or scan the shop's QR code with your phone.")}</p>
      </form>
      <p className="more">
        <Link href="/till">{t("Run a shop? Open a till")}</Link>
      </p>
    </>
  );
}

function Payment({ signed }: { signed: SignedInvoice }) {
  const { live, network } = useApp();
  const now = useNextTime();
  const offered = useForeignAssets() ?? [];
  const gateway = useLoad(["gateway"], offered.length > 0 ? () => gatewayFeatures(live, network) : undefined);
  const foreign = gateway.value?.pay ? offered : [];
  const byChannel = new Map(foreign.map((asset) => [asset.channel.here.channel, asset]));
  const { merchant, id, expiry } = signed.invoice;
  const seller = useAnswer(network.query("payments", { merchant: { merchant } }));
  const invoice = useAnswer(network.query("payments", { invoice: { merchant, id } }));
  const verified = useDetails(signed, seller.value?.details.keys);
  return (
    <Answer
      of={together(seller, invoice, verified)}
      height="30rem"
      missing={<h1>{t("The shop in this link does not exist")}</h1>}
    >
      {([shop, { payment }, details]) => (
        <article className="payment stack">
          <div>
            <p>
              {payment
                ? rich("{shop} was paid", { shop: <ShopName shop={shop} /> })
                : rich("{shop} asks for", { shop: <ShopName shop={shop} /> })}
            </p>
            <h1>{invoiceAmount(payment ?? signed.invoice)}</h1>
            <p className="dim">
              {payment
                ? t("Invoice {id}", { id })
                : now <= expiry
                  ? t("Invoice {id}, valid for {duration}", { id, duration: formatCountdown(expiry - now) })
                  : t("Invoice {id}, expired", { id })}
            </p>
          </div>
          {details === null ? (
            <p className="note bad" role="alert">
              {payment
                ? t("The details in this link cannot be verified, so they are hidden.")
                : t(
                    "This link was changed or cut short, or the shop has removed its till. Ask the shop for a new one.",
                  )}
            </p>
          ) : (
            (!payment || settles(payment, signed.invoice)) && <DetailList of={details} />
          )}
          <p className="dim">
            {rich(
              "The money goes to <address>{payout}</address>. Shop names are not unique, so check the address if you do not know the shop.",
              { payout: shop.details.payout },
            )}
          </p>
          <ShopWarnings shop={shop} />
          {payment && !settles(payment, signed.invoice) && (
            <p className="note bad" role="alert">
              {rich(
                "<b>The amount of this link, {amount}, was not paid.</b> Ask the shop for a new invoice.",
                { amount: invoiceAmount(signed.invoice) },
              )}
            </p>
          )}
          {payment ? (
            <Paid payment={payment} />
          ) : (
            now <= expiry &&
            details &&
            !lossWarning(network, shop.details.payout) && (
              <Checkout signed={signed} shop={shop} details={details} foreign={foreign} />
            )
          )}
          {details?.returnUrl && (payment || now > expiry) && (
            <a className="button main return" href={details.returnUrl} rel="noreferrer">
              {t("Return to {host}", { host: new URL(details.returnUrl).host })}
            </a>
          )}
          <ActionStatus place={invoicePlace(signed.invoice)} />
          {[...byChannel].map(([channel, asset]) => (
            <OnChain key={channel} file={asset.chain.file}>
              <ForeignStatus signed={signed} asset={asset} />
            </OnChain>
          ))}
        </article>
      )}
    </Answer>
  );
}

function Paid({ payment }: { payment: PaymentResponse }) {
  const { network } = useApp();
  const { time, asset, amount, refunded } = payment;
  const payer = network.contractAt(payment.payer) === "gateway" ? payment.refund_to : payment.payer;
  const now = useNow();
  const you = useAccount()?.address;
  const paid = formatAmount({ asset: network.assetOf(asset), amount: BigInt(amount) });
  return (
    <p className="note good" role="status">
      {rich("<b>Paid on {time}</b> by {payer}, with {paid}.", {
        time: formatTime(time, now),
        payer: payer === you ? t("you") : payer,
        paid,
      })}{" "}
      {refunded !== "0" && t("{amount} USDM were refunded.", { amount: formatExact(BigInt(refunded), 6) })}
    </p>
  );
}

/** Chooses the asset to pay with, and so the chain on which the buyer signs. */
function Checkout({
  signed,
  shop,
  details,
  foreign,
}: {
  signed: SignedInvoice;
  shop: MerchantResponse;
  details: InvoiceDetails;
  foreign: Foreign[];
}) {
  const { network } = useApp();
  const usdm = network.asset("USDM");
  const [key, choose] = useState<string>();
  const pools = useAnswer(allPools(network)).value?.pools ?? [];
  const pooled = pooledAssets(network, pools).filter(
    ({ id, key }) => key !== usdm.key && network.knownAsset(id),
  );
  const assets = [usdm, ...foreign, ...pooled];
  const isNewcomer = useUnfunded();
  const asset = assets.find((each) => each.key === key) ?? ((isNewcomer && foreign[0]) || usdm);
  const facts = [
    { name: t("Invoice"), value: invoiceAmount(signed.invoice) },
    ...detailFacts({ price: details.price }),
    { name: t("Shop {merchant}", { merchant: shop.merchant }), value: shop.details.name },
    { name: t("Goes to"), value: shop.details.payout },
  ];
  const common = { signed, assets, choose, facts };
  if (!isForeign(asset)) return <Form {...common} asset={asset} />;
  return (
    <OnChain key={asset.key} file={asset.chain.file}>
      <ForeignPayment {...common} asset={asset} />
    </OnChain>
  );
}

function paymentOutcome(network: Network, quote: PaymentQuote): Outcome {
  const outcome = outcomeOf(network, quote, "get");
  if (quote.way !== "mint") return outcome;
  const change =
    quote.change.amount > 0n ? [{ name: t("Your change"), value: formatAmount(quote.change) }] : [];
  const most = { name: t("Maximum paid"), value: formatAmount(quote.maxPaid) };
  return { ...outcome, facts: [{ name: t("Route"), value: WAY_NAMES.mint }, most, ...change] };
}

function Form({ signed, asset, assets, choose, facts }: PaymentProps<Asset>) {
  const { link, network } = useApp();
  const account = useAccount();
  const now = useNow();
  const usdm = network.asset("USDM");
  const [tolerance, setTolerance] = useState(DEFAULT_TOLERANCE);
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
  const failure = verdict.error ?? quoted.error;
  const unpayable = quoted.value && !quoted.value.quote && !quoted.value.refusal && !quoted.stale;
  const [agreed, agree] = useConsent(trade?.warning);
  const had = useAnswer(account && balance(account.address, asset)).value;
  const calls =
    quote?.calls ??
    ((deadline: number) => (cost ? [payCall(network, usdm, signed, { route: [], amount }, deadline)] : []));
  const refusal = verdict.value?.refusal ?? quoted.value?.refusal;
  const short = had !== undefined && cost !== undefined && had < cost.amount;
  const words = short
    ? {
        problem: t("You have {amount}.", { amount: formatAmount({ asset, amount: had }) }),
        advice: t("Pay with another asset."),
      }
    : refusal
      ? explain(refusal, now, "payments")
      : failure !== undefined
        ? { problem: t("There is no quote for this."), advice: failure }
        : undefined;
  const place = invoicePlace(signed.invoice);
  const step = useProgress(place);
  const { fee } = useRehearsal(cost && !words && !busy(step) ? calls : undefined);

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
          <div className="note bad">
            <b>{words.problem}</b> {words.advice} {short && <GetAsset asset={asset} />}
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
              tolerance={tolerance}
              set={(text) => {
                setTolerance(text);
                agree(false);
              }}
            />
            <Warning of={trade} verb={t("Pay")} agreed={agreed} agree={agree} />
          </>
        )}
      </div>
      {account === undefined && isHandheld() && link.found().length === 0 ? (
        <div className="stack">
          <KeplrLink />
          <Connect />
        </div>
      ) : (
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
    </section>
  );
}
