import { t } from "../../i18n";
import { format, percent } from "../../money/amount";
import { formatDate } from "../../money/time";
import { useApp, useLoad, useNow } from "../../state/hooks";
import { usePayout } from "../treasury/use-payout";

/** The rate is for 1,000 USDM, because it falls with the amount. */
const AMOUNT = 1_000_000_000n;
const MINUTE = 60_000;

/** Checking a maturity takes all its loans, so this waits for the page's first figure. */
export function useLendingOffer(): { href: string; about: string } | undefined {
  const { live, network } = useApp();
  const now = useNow();
  const isDue = usePayout().value !== undefined && network.has("fixed-income");
  const load = async () =>
    (await import("./lending-offer")).lendingOffer(live, network, AMOUNT, live.block?.time ?? now);
  const { value: offer, error } = useLoad(["lending offer"], isDue ? load : undefined, { every: MINUTE });
  if (!offer || error !== undefined) return undefined;
  return {
    href: `/notes?way=lend&date=${offer.date}`,
    about: t("Lend {amount} USDM at {percent} a year until {date}", {
      amount: format(AMOUNT, 6, 0),
      percent: percent(offer.rate),
      date: formatDate(offer.date, now),
    }),
  };
}
