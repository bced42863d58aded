import { allPools } from "mars-sdk";
import type { ReactNode } from "react";
import { Link } from "wouter";
import { Answer, together } from "../features/figures/answer";
import { Source } from "../features/figures/source";
import { Peg } from "../features/treasury/peg";
import { Recovery } from "../features/treasury/recovery";
import { Unpriced } from "../features/treasury/unpriced";
import { UsdmHistory } from "../features/treasury/usdm-history";
import { rich, t } from "../i18n";
import { format, formatDollars, min, percent, UNKNOWN } from "../money/amount";
import { oraclePrice, usdmMarket } from "../money/dollars";
import { Rooms } from "../shell/rooms";
import { useAnswer, useAnswers, useApp, useTitle } from "../state/hooks";

const whole = (amount: string | bigint) => format(BigInt(amount), 6, 0);

/** Answers within five seconds whether a USDM is worth a dollar. */
export default function Overview() {
  useTitle(t("Overview"));
  const { network } = useApp();
  const solvency = network.query("treasury", { solvency: {} });
  const epoch = network.query("treasury", { epoch: {} });
  const pools = allPools(network);
  const earned = network.query("collector", { simulate_distribute: {} });
  const traded = useAnswer(pools);
  const market = traded.value && usdmMarket(network, traded.value.pools);
  const quote = useAnswers(market ? [oraclePrice(network, market.quote.id)] : []);
  const answer = together(useAnswer(solvency), useAnswer(epoch), traded, ...quote);
  const distribution = useAnswer(earned).value?.receipt;

  return (
    <>
      <p className="intro">
        {rich(
          "<b>USDM</b> is a stablecoin that aims to be worth one dollar, backed by the assets in a public treasury. <b>XMS</b> governs the protocol, earns its fees and bears its losses first. <link>Read the manual</link>",
          { link: <Link href="/manual" /> },
        )}
      </p>
      <Answer of={answer} height="36rem">
        {([books, control, , quoted]) => {
          const now = min(BigInt(control.epoch_budget.level), BigInt(control.day_budget.level));
          const room = min(BigInt(control.mint_limit.level), BigInt(control.room));
          return (
            <div className="page">
              <section className="now">
                <Recovery />
                {market ? (
                  <Peg price={market.price} symbol={market.quote.symbol} dollars={quoted?.dollars} />
                ) : (
                  <h1>{t("USDM is not traded yet")}</h1>
                )}
              </section>
              <div className="facts">
                <Fact
                  ask={t("What backs it?")}
                  more={
                    <>
                      <Link href="/treasury">{t("All assets")}</Link>
                      <Source of={[solvency]} name={t("the assets behind USDM")} />
                    </>
                  }
                >
                  {rich("<b>{assets}</b> of assets for <b>{supply}</b> USDM: {coverage}.", {
                    assets: formatDollars(BigInt(books.external_low), 0),
                    supply: whole(books.user_owned),
                    coverage: books.coverage ? percent(BigInt(books.coverage)) : UNKNOWN,
                  })}{" "}
                  <Unpriced assets={books.unpriced} />
                </Fact>
                <WayOut now={now} today={BigInt(control.day_budget.level)} />
                <Fact
                  ask={t("Can I mint?")}
                  more={
                    <>
                      <Link href="/mint">{t("Mint")}</Link>
                      <Source of={[epoch]} name={t("what can be minted")} />
                    </>
                  }
                >
                  {rich("<b>{amount}</b> USDM can be minted now, at $1 each.", { amount: whole(room) })}
                </Fact>
              </div>
              <section className="history">
                <UsdmHistory pool={market?.pool} />
              </section>
              <section>
                <h2>{t("Fees")}</h2>
                <p className="dim">
                  {rich("The treasury has kept <b>{amount}</b> USDM in minting fees.", {
                    amount: format(BigInt(books.fees_captured), 6),
                  })}
                  {distribution && (
                    <>
                      {" "}
                      {rich("Pool fees worth <b>{amount}</b> XMS go to stakers in the next distribution.", {
                        amount: format(BigInt(distribution.to_stakers), 6),
                      })}
                    </>
                  )}
                </p>
                <p className="more">
                  <Link href="/stake">{t("Staking rewards")}</Link>
                  <Source of={[solvency, earned]} name={t("these fees")} />
                </p>
              </section>
              <section>
                <h2>{t("More")}</h2>
                <Rooms />
              </section>
            </div>
          );
        }}
      </Answer>
    </>
  );
}

function Fact({ ask, more, children }: { ask: string; more: ReactNode; children: ReactNode }) {
  return (
    <section className="fact">
      <h2>{ask}</h2>
      <p>{children}</p>
      <div className="more">{more}</div>
    </section>
  );
}

/** Redeeming for $1 of XMS within the budgets, or leaving with a share of the assets at any time. */
function WayOut({ now, today }: { now: bigint; today: bigint }) {
  const { network } = useApp();
  const window = network.query("treasury", { exit_window: {} });
  const { value: open } = useAnswer(window);
  const epoch = network.query("treasury", { epoch: {} });
  const waiting = BigInt(useAnswer(network.query("treasury", { queue: {} })).value?.waiting ?? 0);
  return (
    <Fact
      ask={t("Can I get out?")}
      more={
        <>
          <Link href="/mint?way=redeem">{t("Redeem")}</Link>
          {open && <Link href="/mint?way=exit">{t("Exit")}</Link>}
          <Source of={open ? [epoch, window] : [epoch]} name={t("these limits")} />
        </>
      }
    >
      {now > 0n
        ? rich("Redeem <b>{now}</b> USDM now and <b>{today}</b> today, for $1 of XMS each.", {
            now: whole(now),
            today: whole(today),
          })
        : t("Redeem for $1 of XMS each when the next budget opens, within three minutes.")}
      {waiting > 0n && ` ${t("{amount} USDM are ahead in the queue.", { amount: whole(waiting) })}`}
      {open && (
        <>
          {" "}
          {rich("Or exit with <b>{amount}</b> at any time, for a share of the assets less {percent}.", {
            amount: whole(open.left),
            percent: percent(open.fee),
          })}
        </>
      )}
    </Fact>
  );
}
