import { bankBalances, type Prices } from "mars-sdk";
import { Link } from "wouter";
import { Connect } from "../features/account/connect";
import { Funding } from "../features/account/funding";
import UnseenTokens from "../features/account/unseen-tokens";
import { Answer } from "../features/figures/answer";
import { Outbox } from "../features/transfers/outbox";
import { Unpriced } from "../features/treasury/unpriced";
import { t } from "../i18n";
import { formatDollars, formatSignificant, UNKNOWN } from "../money/amount";
import { dollarValue } from "../money/dollars";
import type { Holding } from "../portfolio/holdings";
import { type Section, usePortfolio } from "../portfolio/use-portfolio";
import { useAccount, useAnswer, useApp, useTitle } from "../state/hooks";
import { usePrices } from "../state/use-prices";
import { AssetMark } from "../ui/marks";
import { Row } from "../ui/row";
import { SheetButton } from "../ui/sheet-button";

export default function Portfolio() {
  useTitle(t("Portfolio"));
  const address = useAccount()?.address;
  if (address !== undefined) return <Yours address={address} />;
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
  const coins = useAnswer(bankBalances(address)).value ?? [];
  const hasUnlisted = [...coins].some(
    ([native]) => native.startsWith("ibc/") && !network.knownAsset({ native }),
  );
  const priced = usePrices();
  const prices = priced.value;
  const sections = usePortfolio(address, prices);
  const all = sections.flatMap(({ holdings }) => holdings.value ?? []);
  const amounts = all.flatMap((holding) => holding.amounts);
  const unpriced = amounts.filter(({ asset }) => prices?.has(asset.key) === false);
  const counted = amounts.filter((each) => !unpriced.includes(each));
  const complete = sections.every(({ holdings }) => holdings.value !== undefined);
  // A sum that leaves out a section or a debt, or that counts nothing, would mislead.
  const telling = complete && counted.length > 0 && unpriced.every(({ amount }) => amount > 0n);
  const total = prices && telling ? dollarValue(counted, prices) : undefined;
  return (
    <>
      <div className="lead">
        <h1>
          {total === undefined
            ? t("Portfolio")
            : t("Your portfolio is worth {amount}", { amount: formatDollars(total) })}
        </h1>
        <div className="row">
          <Link href="/send" className="button quiet">
            {t("Send")}
          </Link>
          <Link href="/swap?pay=USDM&get=USDC" className="button quiet">
            {t("Sell USDM")}
          </Link>
          <SheetButton name={t("Add funds")}>
            <Funding />
          </SheetButton>
        </div>
      </div>
      <div className="beside portfolio">
        <div className="slip stack">
          <Attention holdings={all} complete={complete && prices !== undefined} />
          {prices && total !== undefined && <Breakdown sections={sections} prices={prices} />}
        </div>
        <div className="limits">
          {network.has("gateway") && <Outbox />}
          <UnseenTokens />
          {hasUnlisted && (
            <p className="note">
              {t(
                "This account holds coins from another chain that the app does not list, such as USDC that came by another route. Your wallet can send them back.",
              )}
            </p>
          )}
          {complete && all.length === 0 && !hasUnlisted && <p>{t("This account holds nothing yet.")}</p>}
          {sections.map(
            ({ name, holdings }) =>
              (holdings.value?.length !== 0 || holdings.error !== undefined) && (
                <section key={name} className="slip">
                  <h2>{name}</h2>
                  <Answer of={holdings} height="4rem">
                    {(rows) => (
                      <ul className="rows">
                        {rows.map((row) => (
                          <Line key={row.name + row.amounts[0]?.amount} of={row} prices={prices} />
                        ))}
                      </ul>
                    )}
                  </Answer>
                </section>
              ),
          )}
          <Answer of={priced} height="3rem">
            {() => (
              <p className="dim small">
                <Unpriced assets={unpriced.map(({ asset }) => asset.id)} />{" "}
                {t(
                  "Values use oracle prices and the market price of USDM. Notes and debts count at face value. Membership tokens, unclaimed airdrops, trading rewards and funds on other chains are not included.",
                )}
              </p>
            )}
          </Answer>
        </div>
      </div>
    </>
  );
}

/** The parts of the total. */
const Breakdown = ({ sections, prices }: { sections: Section[]; prices: Prices }) => (
  <dl className="facts-list">
    {sections.map(({ name, holdings: { value = [] } }) => {
      const counted = value.flatMap(({ amounts }) => amounts).filter(({ asset }) => prices.has(asset.key));
      return (
        counted.length > 0 && (
          <Row key={name} name={name} value={formatDollars(dollarValue(counted, prices))} />
        )
      );
    })}
  </dl>
);

function Attention({ holdings, complete }: { holdings: Holding[]; complete: boolean }) {
  const urgentFirst = holdings.toSorted((a, b) => Number(b.urgent ?? false) - Number(a.urgent ?? false));
  const notes = [
    ...new Map(urgentFirst.flatMap((each) => (each.attention ? [[each.attention, each] as const] : []))),
  ];
  return (
    <section className="stack">
      <h2>{t("Needs attention")}</h2>
      {notes.map(([text, { href, urgent }]) => (
        <p key={text} className={urgent ? "note bad" : "note"}>
          <Link href={href}>{text}</Link>
        </p>
      ))}
      {notes.length === 0 && <p className="dim">{complete ? t("Nothing at the moment.") : UNKNOWN}</p>}
    </section>
  );
}

const Line = ({ of: { name, href, amounts }, prices }: { of: Holding; prices: Prices | undefined }) => (
  <li>
    <Link href={href} className="row-link">
      <span className="marks">
        {amounts.map(({ asset }) => (
          <AssetMark key={asset.key} symbol={asset.symbol} />
        ))}
      </span>
      <span className="row-text">
        <b>{name}</b>
        <span className="dim">
          {amounts
            .map(({ asset, amount }) => `${formatSignificant(amount, asset.decimals)} ${asset.symbol}`)
            .join(" + ")}
        </span>
      </span>
      <b>{formatDollars(prices && dollarValue(amounts, prices))}</b>
    </Link>
  </li>
);
