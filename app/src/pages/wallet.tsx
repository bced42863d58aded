import "../ui/look/wallet.css";

import { totalValue } from "mars-sdk";
import { Suspense } from "preact/compat";
import { Link } from "wouter-preact";
import { AddFundsButton, ReceiveButton } from "../features/account/fund-buttons";
import { PriceNotes } from "../features/figures/price-notes";
import UnseenTokens from "../features/forms/unseen-tokens";
import { YourLoans } from "../features/loans/your-loans";
import { Outbox } from "../features/transfers/outbox";
import { LazyEscrowWarning } from "../features/treasury/lazy-escrow-warning";
import { UsdmNotice } from "../features/treasury/usdm-card";
import { useValues } from "../features/treasury/use-values";
import { HoldingList } from "../features/wallet/holding-list";
import { Uncounted, useHasUnlisted } from "../features/wallet/uncounted";
import { t } from "../i18n";
import { formatDollars } from "../money/amount";
import { sellLink, tradesRemotely } from "../money/located";
import { spendable } from "../portfolio/holdings";
import { useBalances, useRemoteBalances } from "../portfolio/use-balances";
import { useApp, useTitle } from "../state/hooks";
import { lazy } from "../ui/lazy";
import { Icon } from "../ui/marks";

const WalletHistory = lazy(() => import("../features/wallet/wallet-history"));
const LocalValue = lazy(() => import("../features/wallet/local-value"));
const InFlight = lazy(() => import("../features/transfers/in-flight"));

/** In milliseconds. A check downloads block headers of two chains, and an idle wallet must use little data. */
const ESCROW_CHECK = 15 * 60_000;

/** A phone's first page: what the account can spend, the three ways to move it, and its history. */
export default function Wallet({ address }: { address: string }) {
  useTitle(t("Wallet"));
  const { network } = useApp();
  const here = useBalances(address);
  const remote = useRemoteBalances();
  const hasUnlisted = useHasUnlisted(address);
  const [local, foreign] = [(here.value ?? []).map(spendable), remote.amounts.map(spendable)];
  const amounts = [...local, ...foreign].flatMap((each) => each.amounts);
  const assets = amounts.map(({ asset }) => asset);
  const hasUsdm = assets.some(({ symbol }) => symbol === "USDM");
  const prices = useValues(assets).value;
  const total = here.value && prices && totalValue(prices, amounts);
  const isWhole = remote.complete && total?.unpriced.length === 0;
  const dollars = total?.value ?? (isWhole ? 0n : undefined);
  const sources = network.file.mars.rate_sources ?? [];
  return (
    <div className="wallet">
      <div className="balance">
        <h1 style={{ "--length": formatDollars(dollars).length }}>
          <span>{isWhole || dollars === undefined ? t("Balance") : t("Balance, at least")}</span>{" "}
          {formatDollars(dollars)}
        </h1>
        {sources.length > 0 && (
          <div className="local">
            <Suspense fallback={null}>
              {dollars !== undefined && <LocalValue dollars={dollars} sources={sources} />}
            </Suspense>
          </div>
        )}
      </div>
      <div className="moves">
        {network.has("payments") && (
          <Link href="/pay" className="button main">
            <Icon name="pay" />
            {t("Pay")}
          </Link>
        )}
        <Link href="/send" className="button quiet">
          <Icon name="send" />
          {t("Send")}
        </Link>
        <ReceiveButton address={address} icon="receive" />
      </div>
      {here.error !== undefined && <p className="note bad">{t("The balances could not be updated.")}</p>}
      {network.has("fixed-income") && <YourLoans address={address} />}
      <UsdmNotice />
      {local.length > 0 && <LazyEscrowWarning every={ESCROW_CHECK} />}
      <Uncounted chains={remote.chains} hasUnlisted={hasUnlisted} />
      <Suspense fallback={null}>{tradesRemotely(network) && <InFlight />}</Suspense>
      {network.has("gateway") && <Outbox />}
      {foreign.length > 0 && (
        <section className="slip">
          <h2>{t("On other chains")}</h2>
          <HoldingList of={foreign} prices={prices} />
        </section>
      )}
      <section className="slip">
        <h2>{t("Your history")}</h2>
        <Suspense fallback={null}>
          <WalletHistory address={address} />
        </Suspense>
      </section>
      <div className="row even">
        <AddFundsButton />
        <Link href={hasUsdm ? sellLink(network) : "/mint"} className="button quiet">
          {hasUsdm ? t("Sell USDM") : t("Get USDM")}
        </Link>
      </div>
      {/* USDM alone would only repeat the balance. */}
      {local.length > 0 && (amounts.length > 1 || !hasUsdm) && (
        <section className="slip">
          <h2>{t("In your wallet")}</h2>
          <HoldingList of={local} prices={prices} />
          <PriceNotes assets={assets} />
        </section>
      )}
      <UnseenTokens />
    </div>
  );
}
