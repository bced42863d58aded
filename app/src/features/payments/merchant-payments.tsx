import { paymentsTo } from "mars-sdk";
import type { MerchantResponse, PaymentResponse } from "mars-sdk/schema/payments";
import { useState } from "react";
import { refund } from "../../actions/pay-invoice";
import { formatAmount } from "../../actions/preview";
import { t } from "../../i18n";
import { format, formatExact, formatPlain } from "../../money/amount";
import { formatTime } from "../../money/time";
import { useAccount, useApp, useNow, useSteadyAnswers } from "../../state/hooks";
import { SheetButton } from "../../ui/sheet-button";
import { type Column, Table } from "../../ui/table";
import { Answer, together } from "../figures/answer";
import { ExchangeForm } from "../forms/exchange";
import { StatementForm } from "./statement-form";

const PAGE = 100;

/** Payments of a merchant, the newest first. Its owner can refund them. */
export function MerchantPayments({
  merchant: { merchant, details, payments },
}: {
  merchant: MerchantResponse;
}) {
  const { live, network } = useApp();
  const now = useNow();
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
  const mayRefund = you !== undefined && (you === details.owner || you === details.payout);
  const usdm = (units: string) => formatPlain(BigInt(units), 6);
  const paidWith = ({ asset, amount }: PaymentResponse) => ({
    asset: network.assetOf(asset),
    amount: BigInt(amount),
  });
  const columns: Column<PaymentResponse>[] = [
    {
      name: t("Time"),
      text: ({ time }) => new Date(time * 1000).toISOString(),
      show: ({ time }) => formatTime(time, now),
    },
    { name: t("Invoice"), text: ({ invoice }) => invoice },
    {
      name: "USDM",
      number: true,
      text: ({ usdm: units }) => usdm(units),
      show: (row) => format(BigInt(row.usdm), 6),
    },
    {
      name: t("Fee"),
      number: true,
      text: ({ fee }) => usdm(fee),
      show: ({ fee }) => formatExact(BigInt(fee), 6),
    },
    {
      name: t("Refunded"),
      number: true,
      text: ({ refunded }) => usdm(refunded),
      show: ({ refunded }) => formatExact(BigInt(refunded), 6),
    },
    {
      name: t("Paid with"),
      text: (row) => {
        const { asset, amount } = paidWith(row);
        return `${formatPlain(amount, asset.decimals)} ${asset.symbol}`;
      },
      show: (row) => formatAmount(paidWith(row)),
    },
    {
      name: t("Payer"),
      text: ({ payer }) => payer,
      show: ({ payer, invoice, refunded, usdm: units }) => (
        <>
          …{payer.slice(-5)}{" "}
          {mayRefund && refunded !== units && (
            <SheetButton name={t("Refund")} title={t("Refund {invoice}", { invoice })}>
              <ExchangeForm
                exchange={refund(network, merchant, invoice, you, BigInt(units) - BigInt(refunded))}
                place={`refund ${merchant} ${invoice}`}
                secondary
              />
            </SheetButton>
          )}
        </>
      ),
    },
    { name: t("Number"), savedOnly: true, text: ({ payment }) => String(payment) },
    {
      name: t("Received after the fee"),
      savedOnly: true,
      text: (row) => formatPlain(BigInt(row.usdm) - BigInt(row.fee), 6),
    },
    { name: t("Refund address"), savedOnly: true, text: ({ refund_to }) => refund_to },
  ];
  if (payments === 0) return <p className="dim">{t("Payments appear here, and can be saved as a table.")}</p>;
  return (
    <>
      <StatementForm merchant={merchant} />
      <Table
        name={t("Payments")}
        columns={columns}
        rows={rows}
        all={async () => (await live.query(paymentsTo(network, merchant))).payments.toReversed()}
        id={({ payment }) => String(payment)}
      />
      <Answer of={together(...answers)}>{() => null}</Answer>
      {payments > pages * PAGE && (
        <button type="button" className="button quiet" onClick={() => setPages(pages + 1)}>
          {t("Show older")}
        </button>
      )}
    </>
  );
}
