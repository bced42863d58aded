// Sends USDM over a route.

import type { Network } from "mars-sdk";
import { type RemoteRoute, type SendQuote, simulateSend } from "mars-sdk/hyperlane";
import { type Exchange, type Outcome, preview } from "../actions/exchange";
import type { Limit } from "../actions/limit";
import { formatAmount } from "../actions/preview";
import { titleCase } from "../chain/words";
import { t } from "../i18n";
import { max } from "../money/amount";
import { dailyLimit, remoteUsdm } from "./words";

/** `recipient` is undefined until a valid address is entered. */
export function sendOver(network: Network, route: RemoteRoute, recipient: string | undefined): Exchange {
  const to = titleCase(route.name);
  const outcome = (quote: SendQuote, amount: bigint): Outcome => {
    const arrives = { asset: remoteUsdm(network, route), amount };
    return {
      pays: [quote.pays],
      gets: [arrives],
      // A review notices a new fee even if it is tiny beside the amount.
      quoted: [quote.fee.amount],
      facts: [
        { name: t("Goes to"), value: `${quote.recipient} (${to})` },
        { name: t("Transfer fee"), value: formatAmount(quote.fee) },
        { name: t("Arrives"), value: t("Once a relayer delivers it") },
      ],
      warning: route.home.paused
        ? {
            text: t("Deposits over this route are paused, so this USDM cannot come back for now."),
            severe: true,
          }
        : undefined,
      label: t("Send {amount}", { amount: formatAmount(arrives) }),
      calls: () => quote.calls,
    };
  };
  return {
    verb: t("Send"),
    payLabel: t("You send"),
    pays: [network.asset("USDM")],
    gets: [],
    fixedTolerance: true,
    surcharge: route.fee,
    warning: {
      text: t("There are no refunds. Check that the address can use USDM on {to}.", { to }),
      severe: false,
    },
    ...(recipient === undefined && { missing: t("Enter an address on {to}", { to }) }),
    previews: ({ amount }) =>
      recipient === undefined
        ? []
        : [preview(simulateSend(network, route, recipient, amount), (quote) => outcome(quote, amount))],
  };
}

export const sendLimits = (route: RemoteRoute): Limit[] => [
  dailyLimit(route, "out"),
  {
    name: t("Cap on USDM on {chain}", { chain: titleCase(route.name) }),
    total: route.cap,
    left: max(route.cap - route.escrow, 0n),
    note: t("Deposits make room again."),
  },
];
