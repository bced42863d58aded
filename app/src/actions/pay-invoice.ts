import { DETAILS_MARK, type Invoice, type Network, pay } from "mars-sdk";
import { t } from "../i18n";
import { formatExact } from "../money/amount";
import { type Exchange, preview } from "./exchange";

/** 12.50 USDM, or all digits if there are more. */
export const invoiceAmount = ({ usdm: units }: { usdm: string }) =>
  `${formatExact(BigInt(units), 6, 2)} USDM`;

/** An invoice's id as the shop chose it, without the mark that says it has details. */
export const invoiceName = (id: string): string =>
  id.endsWith(DETAILS_MARK) ? id.slice(0, -DETAILS_MARK.length) : id;

/** Identifies the transaction that pays an invoice. */
export const invoicePlace = ({ merchant, id }: Invoice) => `pay ${merchant} ${id}`;

/** Refunds a payment, in USDM whatever it was made with. */
export function refund(
  network: Network,
  merchant: number,
  invoice: string,
  sender: string,
  left: bigint,
): Exchange {
  const asset = network.asset("USDM");
  return {
    verb: t("Refund"),
    payLabel: t("You refund"),
    most: left,
    pays: [asset],
    gets: [],
    previews: ({ amount }) => [
      preview(
        network.query("payments", {
          simulate_refund: { merchant, invoice, sender, usdm: amount.toString() },
        }),
        (receipt) => ({
          pays: [{ asset, amount }],
          gets: [],
          facts: [
            { name: t("Goes to"), value: receipt.refund_to },
            { name: t("Left to refund"), value: invoiceAmount({ usdm: receipt.left }) },
          ],
          calls: () => [
            pay(
              network.address("payments"),
              { asset, amount },
              {
                refund: { merchant, invoice },
              },
            ),
          ],
        }),
      ),
    ],
  };
}

/** Who paid an invoice. The gateway pays for buyers on other chains, and names them as the recipient of refunds. */
export const buyerOf = (network: Network, payment: { payer: string; refund_to: string }): string =>
  network.contractAt(payment.payer) === "gateway" ? payment.refund_to : payment.payer;
