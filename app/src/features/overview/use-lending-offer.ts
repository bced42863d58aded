import { allDates } from "mars-sdk";
import { lendApr, lendable } from "../../actions/note-pool";
import { t } from "../../i18n";
import { format, percent } from "../../money/amount";
import { formatDate } from "../../money/time";
import { useAnswer, useApp, useNow } from "../../state/hooks";

/** The rate is for 1,000 USDM, because it falls with the amount. */
const AMOUNT = 1_000_000_000n;

/** What the maturity with the most to lend pays. Anybody could set the highest rate, with a tiny pool of their own. */
export function useLendingOffer(): { href: string; about: string } | undefined {
  const { network } = useApp();
  const markets = useAnswer(network.has("fixed-income") ? allDates(network) : undefined).value?.dates ?? [];
  const now = useNow();
  const [deepest] = markets
    .filter((market) => market.date > now && !market.closed && lendable(market, now) >= AMOUNT)
    .sort((a, b) => Number(b.notes) - Number(a.notes));
  const rate = deepest ? lendApr(deepest, now, AMOUNT) : 0n;
  if (deepest === undefined || rate <= 0n) return undefined;
  return {
    href: `/notes?way=lend&date=${deepest.date}`,
    about: t("Lend {amount} USDM at {percent} a year until {date}", {
      amount: format(AMOUNT, 6, 0),
      percent: percent(rate),
      date: formatDate(deepest.date, now),
    }),
  };
}
