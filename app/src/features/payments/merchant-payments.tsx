import { type StatementSale, settles } from "mars-sdk";
import type { MerchantResponse, PaymentResponse } from "mars-sdk/schema/payments";
import { useMemo, useState } from "preact/compat";
import { formatLocal } from "../../actions/invoice-details";
import { invoiceAmount, invoiceName, refund } from "../../actions/pay-invoice";
import { t } from "../../i18n";
import { formatExact } from "../../money/amount";
import { formatTime } from "../../money/time";
import { useAccount, useApp, useNow, useSteadyAnswers } from "../../state/hooks";
import { Sheet } from "../../ui/sheet";
import { Answer, together } from "../figures/answer";
import { ActionStatus } from "../forms/action-button";
import { ExchangeForm } from "../forms/exchange";
import { storedSales } from "./sales";
import { StatementForm } from "./statement-form";

const PAGE = 100;

/** Payments of a merchant, the newest first. Its owner can refund them. */
export function MerchantPayments({
  merchant: { merchant, details, payments, paid, refunded },
}: {
  merchant: MerchantResponse;
}) {
  const { network } = useApp();
  const you = useAccount()?.address;
  const [pages, setPages] = useState(1);
  const starts = Array.from({ length: pages }, (_, page) => payments - (page + 1) * PAGE).filter(
    (start) => start > -PAGE,
  );
  const answers = useSteadyAnswers(
    starts.map((start) =>
      network.query("payments", {
        payments: { merchant, start_after: Math.max(0, start), limit: Math.min(PAGE, PAGE + start) },
      }),
    ),
  );
  const rows = answers.flatMap(({ value }) => [...(value?.payments ?? [])].reverse());
  const refunder = you === details.owner || you === details.payout ? you : undefined;
  // biome-ignore lint/correctness/useExhaustiveDependencies: a sale is stored before its payment, so read again after each
  const sales = useMemo(() => storedSales(network, merchant), [network, merchant, payments]);
  if (payments === 0) return <p className="dim">{t("Payments appear here.")}</p>;
  return (
    <>
      <div>
        <h2>{t("Payments")}</h2>
        <p className="dim">
          {t("{paid} USDM were paid, and {refunded} refunded.", {
            paid: formatExact(BigInt(paid), 6, 2),
            refunded: formatExact(BigInt(refunded), 6, 2),
          })}
        </p>
      </div>
      <StatementForm merchant={merchant} />
      <ul className="rows entries" aria-label={t("Payments")}>
        {rows.map((row) => (
          <Entry
            key={row.payment}
            merchant={merchant}
            of={row}
            sale={sales[row.invoice]}
            refunder={refunder}
          />
        ))}
      </ul>
      <Answer of={together(...answers)}>{() => null}</Answer>
      {payments > pages * PAGE && (
        <button type="button" className="button quiet" onClick={() => setPages(pages + 1)}>
          {t("Show older")}
        </button>
      )}
    </>
  );
}

type EntryProps = {
  merchant: number;
  of: PaymentResponse;
  sale: StatementSale | undefined;
  refunder: string | undefined;
};

function Entry({ merchant, of, sale, refunder }: EntryProps) {
  const { invoice, usdm, refunded, time } = of;
  const { network } = useApp();
  const now = useNow();
  const { price, reference } = sale && settles(of, sale) ? sale : {};
  const amount = invoiceAmount({ usdm });
  const name = invoiceName(invoice);
  const place = `refund ${merchant} ${invoice}`;
  const [open, setOpen] = useState(false);
  return (
    <li>
      <span className="row-text">
        <span>
          <b>{price ? formatLocal(price) : amount}</b> {price && <span className="dim">{amount}</span>}
        </span>
        {reference && <bdi>{reference}</bdi>}
        <span className="dim">
          {formatTime(time, now)} · {name}
        </span>
        {refunded !== "0" && (
          <span>{t("{amount} USDM were refunded.", { amount: formatExact(BigInt(refunded), 6) })}</span>
        )}
      </span>
      {refunder !== undefined && refunded !== usdm && (
        <button type="button" className="button quiet" onClick={() => setOpen(true)}>
          {t("Refund")}
        </button>
      )}
      {/* It outlasts its button, because it has the receipt. */}
      {refunder !== undefined && open && (
        <Sheet title={t("Refund {invoice}", { invoice: name })} close={() => setOpen(false)}>
          {refunded === usdm ? (
            <>
              <p>{t("{amount} USDM were refunded.", { amount: formatExact(BigInt(refunded), 6) })}</p>
              <ActionStatus place={place} />
            </>
          ) : (
            <ExchangeForm
              exchange={refund(network, merchant, invoice, refunder, BigInt(usdm) - BigInt(refunded))}
              place={place}
              secondary
            />
          )}
        </Sheet>
      )}
    </li>
  );
}
