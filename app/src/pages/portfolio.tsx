import { knownPools, type Prices } from "mars-sdk";
import { Suspense } from "preact/compat";
import { Link } from "wouter-preact";
import { accountSearches } from "../chain/history";
import { Connect } from "../features/account/connect";
import { AddFundsButton, ReceiveButton } from "../features/account/fund-buttons";
import { Answer } from "../features/figures/answer";
import { PriceNotes } from "../features/figures/price-notes";
import UnseenTokens from "../features/forms/unseen-tokens";
import { YourLoans } from "../features/loans/your-loans";
import { Outbox } from "../features/transfers/outbox";
import { UsdmNotice } from "../features/treasury/usdm-card";
import { useValues } from "../features/treasury/use-values";
import { HoldingList } from "../features/wallet/holding-list";
import { Uncounted, useHasUnlisted } from "../features/wallet/uncounted";
import { t } from "../i18n";
import { formatDollars, UNKNOWN } from "../money/amount";
import { dollarValue, netValue } from "../money/dollars";
import { sellLink, tradesRemotely } from "../money/located";
import type { Holding } from "../portfolio/holdings";
import { useRemoteBalances } from "../portfolio/use-balances";
import { type Section, usePortfolio } from "../portfolio/use-portfolio";
import { useAccount, useAnswer, useApp, useTitle } from "../state/hooks";
import { lazy } from "../ui/lazy";
import { Row } from "../ui/row";

const History = lazy(async () => ({ default: (await import("../features/activity/history")).History }));
const InFlight = lazy(() => import("../features/transfers/in-flight"));

export default function Portfolio() {
  useTitle(t("Portfolio"));
  const address = useAccount()?.address;
  if (address !== undefined) return <Yours key={address} address={address} />;
  return (
    <div className="stack narrow">
      <h1>{t("Portfolio")}</h1>
      <p>{t("Connect a wallet to see what you hold, stake, lend and owe.")}</p>
      <Connect className="button main" />
    </div>
  );
}

function Yours({ address }: { address: string }) {
  const { network } = useApp();
  const hasUnlisted = useHasUnlisted(address);
  const remote = useRemoteBalances();
  const prices = useValues().value;
  const sections = usePortfolio(address, remote.amounts);
  const all = sections.flatMap(({ holdings }) => holdings.value ?? []);
  const assets = new Map(all.flatMap(({ amounts }) => amounts).map(({ asset }) => [asset.key, asset]));
  const complete = sections.every(({ holdings }) => holdings.value !== undefined);
  const total = prices && complete ? worth(sections, prices, remote.complete) : undefined;
  return (
    <>
      <div className="lead">
        <h1>
          {total === undefined ? t("Portfolio") : t("Your portfolio is worth {amount}", { amount: total })}
        </h1>
        <div className="row even">
          <Link href="/send" className="button quiet">
            {t("Send")}
          </Link>
          <ReceiveButton address={address} />
          {network.has("payments") && (
            <Link href="/pay" className="button quiet">
              {t("Pay")}
            </Link>
          )}
        </div>
      </div>
      {network.has("fixed-income") && <YourLoans address={address} />}
      <UsdmNotice />
      <div className="beside portfolio">
        <div className="slip stack">
          {tradesRemotely(network) && (
            <Suspense fallback={null}>
              <InFlight />
            </Suspense>
          )}
          <Attention holdings={all} />
          <PriceNotes assets={[...assets.values()]} />
          {prices && total !== undefined && <Breakdown sections={sections} prices={prices} />}
          <div className="row even">
            <AddFundsButton />
            <Link href={sellLink(network)} className="button quiet">
              {t("Sell USDM")}
            </Link>
          </div>
        </div>
        <div className="limits">
          {network.has("gateway") && <Outbox />}
          <UnseenTokens />
          <Uncounted chains={remote.chains} hasUnlisted={hasUnlisted} />
          {complete && remote.complete && all.length === 0 && !hasUnlisted && (
            <p>
              {t("This account holds nothing yet.")} <Link href="/mint">{t("Get USDM")}</Link>
            </p>
          )}
          {sections.map(
            ({ name, holdings }) =>
              (holdings.value?.length !== 0 || holdings.error !== undefined) && (
                <section key={name} className="slip">
                  <h2>{name}</h2>
                  <Answer of={holdings} height="4rem">
                    {(rows) => <HoldingList of={rows} prices={prices} />}
                  </Answer>
                </section>
              ),
          )}
          <UncheckedPools />
          <p className="dim small">
            {t(
              "Values use the last reported prices. USDM counts as $1, or as its backing if that is worth less. Debts count at $1 per USDM, and notes at face value less bad debt. Membership tokens, unclaimed airdrops, rewards for trades or from validators, and funds on chains that are not listed here are not included.",
            )}
          </p>
          <section className="slip">
            <h2>{t("Your history")}</h2>
            <Suspense fallback={null}>
              <History queries={accountSearches(network, address)} pageSize={5} account={address} />
            </Suspense>
          </section>
        </div>
      </div>
    </>
  );
}

function UncheckedPools() {
  const { network } = useApp();
  const count = useAnswer(network.query("swap", { config: {} })).value?.pools ?? 0;
  const known = useAnswer(knownPools(network)).value?.pools.length ?? count;
  return (
    count > known && (
      <p className="small">
        <Link href="/pools">
          {t("Liquidity in pools of unknown tokens may be missing here. Each pool's page shows yours.")}
        </Link>
      </p>
    )
  );
}

/** The sum of these sections. It is undefined where it would count a debt without the collateral behind it. */
function worth(sections: Section[], prices: Prices, isAll = true): string | undefined {
  const parts = sections.map(({ holdings: { value = [] } }) => value.flatMap(({ amounts }) => amounts));
  const lopsided = parts.some(
    (part) => part.some(({ amount }) => amount < 0n) && dollarValue(part, prices) === undefined,
  );
  const { value, unpriced } = netValue(parts.flat(), prices);
  if (value === undefined || lopsided) return undefined;
  const amount = formatDollars(value);
  return unpriced.length > 0 || !isAll ? t("at least {amount}", { amount }) : amount;
}

/** The parts of the total. */
const Breakdown = ({ sections, prices }: { sections: Section[]; prices: Prices }) => (
  <dl className="facts-list">
    {sections
      .filter(({ holdings }) => holdings.value?.length)
      .map((section) => (
        <Row key={section.name} name={section.name} value={worth([section], prices) ?? UNKNOWN} />
      ))}
  </dl>
);

function Attention({ holdings }: { holdings: Holding[] }) {
  const notes = new Map(
    holdings.flatMap(({ attention, href }) => (attention ? [[attention, href] as const] : [])),
  );
  return [...notes].map(([text, href]) => (
    <p key={text} className="note">
      <Link href={href}>{text}</Link>
    </p>
  ));
}
