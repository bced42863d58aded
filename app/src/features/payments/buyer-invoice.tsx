import { gatewayFeatures, type LocalPrice, type SignedInvoice } from "mars-sdk";
import type { PaymentResponse } from "mars-sdk/schema/payments";
import { useCallback, useState } from "preact/compat";
import { Link } from "wouter-preact";
import { buyerOf, invoiceAmount, invoiceName, invoicePlace } from "../../actions/pay-invoice";
import { formatAmount } from "../../actions/preview";
import { rich, t } from "../../i18n";
import { formatExact } from "../../money/amount";
import { formatCountdown, formatTime } from "../../money/time";
import { useAccount, useAnswer, useApp, useLoad, useNextTime, useNow, useProgress } from "../../state/hooks";
import { useForeignAssets } from "../../state/use-reach";
import { OnChain } from "../account/other-chains";
import { Answer, together } from "../figures/answer";
import { ActionStatus } from "../forms/action-button";
import { useRehearsal } from "../forms/network-fee";
import { busy } from "../forms/transaction-status";
import { Checkout } from "./checkout";
import { ForeignStatus } from "./foreign-status";
import { DetailList, useDetails } from "./invoice-details";
import { payInUsdm } from "./local-payment";
import { PriceTag } from "./price-tag";
import { useStorePurchase } from "./purchases";
import { ShopName, ShopWarnings, usePayoutCheck } from "./shop";
import { useSettlement } from "./use-settlement";

/** An invoice as its buyer sees it, from the price to the receipt. */
export function BuyerInvoice({ signed }: { signed: SignedInvoice }) {
  const { live, network } = useApp();
  const now = useNextTime();
  const offered = useForeignAssets() ?? [];
  const gateway = useLoad(["gateway"], offered.length > 0 ? () => gatewayFeatures(live, network) : undefined);
  const foreign = gateway.value?.pay ? offered : [];
  const byChannel = new Map(foreign.map((asset) => [asset.channel.here.channel, asset]));
  const { merchant, id, expiry } = signed.invoice;
  const seller = useAnswer(network.query("payments", { merchant: { merchant } }));
  const payout = usePayoutCheck(seller.value);
  const invoice = useSettlement(signed);
  const verified = useDetails(signed, seller.value?.details.keys);
  const terms = together(seller, invoice, verified);
  const isLoading = terms.value === undefined && terms.error === undefined;
  // The fee takes the most round trips, so its simulation starts before the form that shows it.
  useRehearsal(isLoading ? payInUsdm(network, signed) : undefined);
  const step = useProgress(invoicePlace(signed.invoice));
  const [transfers, setTransfers] = useState(0);
  const countTransfer = useCallback(() => {
    setTransfers((count) => count + 1);
    return () => setTransfers((count) => count - 1);
  }, []);
  const inFlight = busy(step) || step?.stage === "done" || transfers > 0;
  const you = useAccount()?.address;
  const settled = invoice.value?.paid && invoice.value.payment;
  // Already in flight, because the buyer may leave before the block. Anybody can name an order's owner.
  const isYours = inFlight || (settled && settled.payer === you);
  useStorePurchase(isYours && verified.value ? you : undefined, signed.invoice, verified.value?.price);
  const name = invoiceName(id);
  const status = <ActionStatus place={invoicePlace(signed.invoice)} />;
  return (
    <Answer of={terms} height="30rem" missing={<h1>{t("The shop in this link does not exist")}</h1>}>
      {([shop, { payment, paid }, details]) => {
        // With the same amount, another invoice's payment would look like a receipt for this one.
        const receipt = paid || payment?.usdm !== `${BigInt(signed.invoice.usdm)}` ? payment : undefined;
        // The link's details do not describe a payment of another invoice.
        const shown = payment && !paid ? null : details;
        const isOpen = !payment && now <= expiry;
        const byAnother = Boolean(paid && payment && you && buyerOf(network, payment) !== you);
        return (
          <article className="payment stack">
            <div>
              <p>
                {paid ? (
                  <ShopName shop={shop} />
                ) : receipt ? (
                  rich("{shop} was paid", { shop: <ShopName shop={shop} /> })
                ) : (
                  rich("{shop} asks for", { shop: <ShopName shop={shop} /> })
                )}
              </p>
              <PriceTag
                usdm={(payment ?? signed.invoice).usdm}
                price={shown?.price}
                payment={payment && paid ? payment : undefined}
                byAnother={byAnother}
              />
              <p className="dim small">{t("Invoice {id}", { id: name })}</p>
              {/* On its own line, because a countdown that wraps would move the Pay button. */}
              {isOpen && (
                <p className="dim small">
                  {t("Valid for {duration}", { duration: formatCountdown(expiry - now) })}
                </p>
              )}
            </div>
            {!payment && !isOpen && (
              <p className="note bad">
                {t("This invoice has expired.")} {t("Ask the shop for a new one.")}
              </p>
            )}
            {details === null && (
              <p className="note bad" role="alert">
                {payment
                  ? t("The details in this link cannot be verified, so they are hidden.")
                  : t(
                      "This link was changed or cut short, or the shop has removed its till. Ask the shop for a new one.",
                    )}
              </p>
            )}
            <ShopWarnings shop={shop} />
            {payment && !paid && (
              <p className="note bad" role="alert">
                {!receipt
                  ? rich(
                      "<b>Not paid.</b> Another invoice with the same ID was paid instead, so this one must be issued again.",
                    )
                  : rich(
                      "<b>The amount of this link, {amount}, was not paid.</b> Ask the shop for a new invoice.",
                      { amount: invoiceAmount(signed.invoice) },
                    )}
              </p>
            )}
            {receipt && <Payer payment={receipt} />}
            {shown && <DetailList of={shown} />}
            {isOpen && shown?.price && <RateNote price={shown.price} usdm={signed.invoice.usdm} />}
            {isOpen && details && payout.passes && (
              <Checkout signed={signed} shop={shop} details={details} foreign={foreign} inFlight={inFlight} />
            )}
            {payment && step?.stage === "done" ? (
              <details>
                <summary>{t("Show the receipt")}</summary>
                {status}
              </details>
            ) : (
              status
            )}
            {[...byChannel].map(([channel, asset]) => (
              <OnChain key={channel} file={asset.chain.file}>
                <ForeignStatus signed={signed} asset={asset} paid={paid} whileInFlight={countTransfer} />
              </OnChain>
            ))}
            {!isOpen &&
              (details?.returnUrl ? (
                <a className="button main return" href={details.returnUrl} rel="noreferrer">
                  {t("Return to {host}", { host: new URL(details.returnUrl).host })}
                </a>
              ) : (
                <Link href="/" className="button quiet">
                  {t("Close")}
                </Link>
              ))}
            {isOpen && (
              <p className="dim small">
                {rich(
                  "The money goes to <address>{payout}</address>. Shop names are not unique, so check the address if you do not know the shop.",
                  { payout: shop.details.payout },
                )}
              </p>
            )}
          </article>
        );
      }}
    </Answer>
  );
}

/** The app knows the true rate of only one currency. */
function RateNote({ price, usdm }: { price: LocalPrice; usdm: string }) {
  return price.currency === "USD" && Number(price.rate) < 1 ? (
    <p className="note bad" role="alert">
      {rich("<b>This invoice costs more than its price in dollars.</b> You would pay {amount}.", {
        amount: invoiceAmount({ usdm }),
      })}
    </p>
  ) : (
    <p className="dim small">
      {t("The shop sets its rate, and nobody checks it. You pay the amount in USDM.")}
    </p>
  );
}

function Payer({ payment }: { payment: PaymentResponse }) {
  const { network } = useApp();
  const { time, asset, amount, refunded } = payment;
  const payer = buyerOf(network, payment);
  const now = useNow();
  const you = useAccount()?.address;
  const paid = { asset: network.assetOf(asset), amount: BigInt(amount) };
  const words = {
    time: formatTime(time, now),
    payer: payer === you ? t("you") : payer,
    paid: formatAmount(paid),
  };
  // The contract also records USDM if the buyer minted it with another coin.
  return (
    <p role="status">
      {paid.asset.symbol === "USDM"
        ? rich("<b>Paid on {time}</b> by {payer}.", words)
        : rich("<b>Paid on {time}</b> by {payer}, with {paid}.", words)}{" "}
      {refunded !== "0" && t("{amount} USDM were refunded.", { amount: formatExact(BigInt(refunded), 6) })}
    </p>
  );
}
