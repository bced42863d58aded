// Returns USDM from an EVM chain with the user's wallet there.

import type { Network, Querier } from "mars-sdk";
import {
  type EvmProvider,
  EvmToken,
  type EvmTransaction,
  type RemoteRoute,
  type ReturnRequest,
  remoteRoute,
  returnOutlook,
} from "mars-sdk/hyperlane";
import { t } from "../i18n";
import { UserError } from "../i18n/user-error";
import type { Return } from "./trace";
import { ask, codeOf, DECLINED, readerOf, Switched, sendTransaction } from "./wallet";

/** A review need not be repeated if the wait grows by less than this, in seconds. */
const NOTICEABLE_WAIT = 600;

export type Ends = { live: Querier; network: Network; provider: EvmProvider };
export type ReturnQuote = {
  route: RemoteRoute;
  supply: bigint;
  request: ReturnRequest;
  transaction: EvmTransaction;
};

/** Where returns are kept. */
export type Journal = {
  add(sent: Return): void;
  update(key: string, news: Partial<Return>): void;
  remove(key: string): void;
};

export async function quoteReturn(ends: Ends, domain: number, request: ReturnRequest): Promise<ReturnQuote> {
  const { live, network, provider } = ends;
  const route = await remoteRoute(live, network, domain);
  const token = new EvmToken(readerOf(provider, domain), network, route);
  const transaction = await token.prepareReturn(live, request);
  return { route, supply: await token.supply(), request, transaction };
}

function needsReview(shown: ReturnQuote, current: ReturnQuote): boolean {
  const before = returnOutlook(shown.route, shown.request.amount, shown.supply);
  const now = returnOutlook(current.route, shown.request.amount, current.supply);
  return (
    JSON.stringify(shown.transaction) !== JSON.stringify(current.transaction) ||
    (now.paused && !before.paused) ||
    now.uncovered > before.uncovered ||
    now.deficit > before.deficit ||
    now.wait > before.wait + NOTICEABLE_WAIT
  );
}

/** Repeats every check of a reviewed return, and then asks the wallet. */
export async function sendReturn(ends: Ends, shown: ReturnQuote, journal: Journal): Promise<void> {
  const { request, transaction } = shown;
  const { domain } = shown.route;
  if (needsReview(shown, await quoteReturn(ends, domain, request)))
    throw new UserError(t("The fee or the wait has changed, so nothing was sent. Review the deposit again."));
  const since = Number(await ask(readerOf(ends.provider, domain), "eth_blockNumber")) + 1;
  const key = crypto.getRandomValues(new BigUint64Array(1)).join();
  journal.add({ ...request, key, domain, amount: `${request.amount}`, since, stage: "asked" });
  try {
    journal.update(key, {
      stage: "pending",
      hash: await sendTransaction(ends.provider, domain, transaction),
    });
  } catch (error) {
    // After any other error, the transaction may be on its way.
    if (error instanceof Switched || codeOf(error) === DECLINED) journal.remove(key);
    throw error;
  }
}
