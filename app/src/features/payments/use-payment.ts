import type { Invoice } from "mars-sdk";
import { useEffect } from "preact/compat";
import { invoicePlace } from "../../actions/pay-invoice";
import { useApp, useProgress } from "../../state/hooks";
import type { Progress } from "../../wallet/transactions";

/** The progress of the transaction that pays an invoice from the current chain, whichever tab sent it. */
export function usePaymentProgress(invoice: Invoice): Progress | undefined {
  const { transactions } = useApp();
  const place = invoicePlace(invoice);
  useEffect(() => {
    const adopt = () => transactions.adopt(place);
    adopt();
    return transactions.watchOtherTabs(adopt);
  }, [transactions, place]);
  return useProgress(place);
}
