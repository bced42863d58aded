import { knownPools } from "mars-sdk";
import { Link } from "wouter-preact";
import { listOf, rich, t } from "../../i18n";
import { format, formatPrice, formatSignificant, inDollars, max, percent } from "../../money/amount";
import { usdmMarket } from "../../money/dollars";
import { formatDuration } from "../../money/time";
import { useAnswer, useApp } from "../../state/hooks";
import { useIsOlder } from "../../state/use-older";
import { Answer } from "../figures/answer";
import { PriceNotes } from "../figures/price-notes";
import { Composition } from "./composition";
import { formatBacking, soleCoin } from "./use-backing";
import { isShort, PAR, type Payout, usePayout } from "./use-payout";

const EXIT = "/swap?way=exit";

function headline({ backing, usdm, gets, rate, stale, troubled }: Payout, isOlder: boolean): string {
  if (backing.owed === 0n) return t("Nobody holds USDM yet");
  if (!troubled && !stale && !isOlder && rate !== undefined)
    return t("Cash out at any time, for {percent}", { percent: percent(max(0n, PAR - rate)) });
  if (soleCoin(backing) && gets.length > 0) {
    const each = gets.map(
      ({ asset, amount }) => `${format((amount * 1_000_000n) / usdm, asset.decimals, 4)} ${asset.symbol}`,
    );
    return t("1 USDM cashes out for {list}", { list: listOf(each) });
  }
  if (rate === undefined) return t("1 USDM cashes out for a share of the assets");
  const price = inDollars(format(rate, 4, 4));
  return stale
    ? t("1 USDM cashes out for {price} at the last prices", { price })
    : t("1 USDM cashes out for {price} now", { price });
}

/** What a holder gets for a USDM, and what backs it. On a bad day, it leads to the exit. */
export function UsdmCard() {
  return (
    <div className="slip backing">
      <Answer of={usePayout()} height="15rem">
        {(payout) => (
          <>
            <Proceeds {...payout} />
            {payout.backing.owed > 0n && <Assets {...payout} />}
          </>
        )}
      </Answer>
    </div>
  );
}

/** The card's headline in one line, on a bad day only. */
export function UsdmNotice() {
  const payout = usePayout().value;
  const isOlder = useIsOlder();
  const coverage = payout?.backing.coverage;
  return (
    payout?.troubled && (
      <p className="band">
        <b>{headline(payout, isOlder)}</b> ·{" "}
        {coverage !== undefined &&
          isShort(coverage) &&
          `${t("Assets cover {percent}", { percent: percent(coverage) })} · `}
        <Link href={EXIT}>{t("Preview cashing out")}</Link>
      </p>
    )
  );
}

function Proceeds(payout: Payout) {
  const { backing, usdm, gets, lagging, troubled } = payout;
  const { network } = useApp();
  const isOlder = useIsOlder();
  const market = usdmMarket(network, useAnswer(knownPools(network)).value?.pools ?? []);
  return (
    <section>
      <h2 className="title">{headline(payout, isOlder)}</h2>
      <p className="dim">
        {gets.length > 0 &&
          t("{amount} USDM gets you {list}.", {
            amount: formatSignificant(usdm, 6),
            list: listOf(
              gets.map(({ asset, amount }) => `${formatSignificant(amount, asset.decimals)} ${asset.symbol}`),
            ),
          })}{" "}
        {market &&
          t("USDM trades at {price} {symbol}.", {
            price: formatPrice(market.price),
            symbol: market.quote.symbol,
          })}
      </p>
      <PriceNotes assets={[...backing.holdings, ...gets].map(({ asset }) => asset)} />
      {troubled && (
        <>
          {gets.some(({ asset }) => asset.symbol === "XMS") && (
            <p className="note warn">
              {t(
                "The assets fall short, so part of this is XMS. It may sell for less than it counts for here.",
              )}
            </p>
          )}
          <p>
            {!isOlder && t("Exits cannot be paused, and need no current price.")}{" "}
            {lagging.length > 0 &&
              t(
                "The treasury's price of {assets} is still catching up with the market. An exit may pay more once it has.",
                { assets: listOf(lagging.map(({ symbol }) => symbol)) },
              )}
          </p>
          <Link href={EXIT} className="button main">
            {t("Cash out at the treasury")}
          </Link>
        </>
      )}
    </section>
  );
}

function Assets({ backing }: Payout) {
  const { owed, coverage, status, age } = backing;
  const assets = formatBacking(backing);
  const supply = format(owed, 6, 0);
  return (
    <section>
      <h2>{t("What backs it?")}</h2>
      <p>
        {coverage === undefined
          ? t("The value of the assets behind {supply} USDM is unknown", { supply })
          : soleCoin(backing)
            ? rich("<b>{assets}</b> for <b>{supply}</b> USDM: {coverage}.", {
                assets,
                supply,
                coverage: percent(coverage),
              })
            : rich("<b>{assets}</b> of assets for <b>{supply}</b> USDM: {coverage}.", {
                assets,
                supply,
                coverage: percent(coverage),
              })}
      </p>
      <Composition of={backing} />
      <div className="more">
        <Link href="/treasury">{t("All assets")}</Link>
        {status === "current" && age > 0 && (
          <span>{t("Prices from {age} ago", { age: formatDuration(age) })}</span>
        )}
      </div>
    </section>
  );
}
