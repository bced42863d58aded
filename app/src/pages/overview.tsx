import { allPools } from "mars-sdk";
import { Link } from "wouter";
import { Answer, together } from "../features/figures/answer";
import { Source } from "../features/figures/source";
import { Composition } from "../features/treasury/composition";
import { Guarantees } from "../features/treasury/guarantees";
import { Peg } from "../features/treasury/peg";
import { Unpriced } from "../features/treasury/unpriced";
import { UsdmHistory } from "../features/treasury/usdm-history";
import { rich, t } from "../i18n";
import { format, formatDollars, percent, UNKNOWN } from "../money/amount";
import { oraclePrice, usdmMarket } from "../money/dollars";
import { useAnswer, useAnswers, useApp, useTitle } from "../state/hooks";
import type { IconName } from "../ui/marks";
import { Icon } from "../ui/marks";

const whole = (amount: string | bigint) => format(BigInt(amount), 6, 0);

const USES: { href: string; needs: string; icon: IconName; name: string; about: string }[] = [
  {
    href: "/pay",
    needs: "payments",
    icon: "pay",
    name: t("Pay a shop"),
    about: t("Open the link of an invoice"),
  },
  {
    href: "/till",
    needs: "payments",
    icon: "shop",
    name: t("Get paid"),
    about: t("Turn a phone into a till"),
  },
  {
    href: "/notes",
    needs: "fixed-income",
    icon: "loans",
    name: t("Lend and borrow"),
    about: t("At a fixed rate until maturity"),
  },
  {
    href: "/stake",
    needs: "staking",
    icon: "stake",
    name: t("Earn and vote"),
    about: t("XMS governs, earns the fees and bears losses first"),
  },
];

/** Says what USDM is and whether it is worth a dollar, and leads to getting some. */
export default function Overview() {
  useTitle(t("Overview"));
  const { network } = useApp();
  const solvency = network.query("treasury", { solvency: {} });
  const traded = useAnswer(allPools(network));
  const market = traded.value && usdmMarket(network, traded.value.pools);
  const quote = useAnswers(market ? [oraclePrice(network, market.quote.id)] : []);
  const answer = together(useAnswer(solvency), traded, ...quote);
  return (
    <div className="page">
      <div className="hero">
        <section className="pitch">
          <h1>{t("A digital dollar with open books and an open door")}</h1>
          <p>
            {t(
              "USDM is a stablecoin that aims to be worth $1. A public treasury backs it, and you can take your share at any time.",
            )}
          </p>
          <div className="row">
            <Link href="/mint" className="button main">
              {t("Get USDM")}
            </Link>
            <Link href="/swap?pay=USDM&get=USDC" className="button">
              {t("Sell USDM")}
            </Link>
          </div>
        </section>
        <div className="slip backing">
          <Answer of={answer} height="20rem">
            {([books, , quoted]) => (
              <>
                <section>
                  {market ? (
                    <Peg price={market.price} symbol={market.quote.symbol} dollars={quoted?.dollars} />
                  ) : (
                    <h2 className="title">{t("USDM is not traded yet")}</h2>
                  )}
                </section>
                <section>
                  <h2>{t("What backs it?")}</h2>
                  <p>
                    {rich("<b>{assets}</b> of assets for <b>{supply}</b> USDM: {coverage}.", {
                      assets: formatDollars(BigInt(books.external_low), 0),
                      supply: whole(books.user_owned),
                      coverage: books.coverage ? percent(BigInt(books.coverage)) : UNKNOWN,
                    })}{" "}
                    <Unpriced assets={books.unpriced} />
                  </p>
                  <Composition of={books.external} />
                  <div className="more">
                    <Link href="/treasury">{t("All assets")}</Link>
                    <Source of={[solvency]} name={t("the assets behind USDM")} />
                  </div>
                </section>
              </>
            )}
          </Answer>
        </div>
      </div>
      <Guarantees />
      <div className="uses">
        {USES.filter(({ needs }) => network.has(needs)).map(({ href, icon, name, about }) => (
          <Link key={href} href={href} className="slip">
            <Icon name={icon} />
            <b>{name}</b> <span className="dim small">{about}</span>
          </Link>
        ))}
      </div>
      <section className="slip history">{traded.value && <UsdmHistory pool={market?.pool} />}</section>
    </div>
  );
}
