import { Link } from "wouter-preact";
import { t } from "../../i18n";
import { format, formatDollars, UNKNOWN } from "../../money/amount";
import { useAccount, useAnswer, useApp } from "../../state/hooks";
import { Row } from "../../ui/row";
import { Source } from "../figures/source";

/** What the MarsDAO governs: its stake, and the protocol's fee income. */
export function DaoFigures() {
  const { network } = useApp();
  const address = useAccount()?.address;
  const solvency = network.query("treasury", { solvency: {} });
  const distribution = network.query("collector", { simulate_distribute: {} });
  const books = useAnswer(solvency).value;
  const next = useAnswer(distribution).value;
  const staked = useAnswer(network.query("staking", { pool: {} })).value?.staked;
  const power = useAnswer(address ? network.query("governance", { power: { address } }) : undefined).value
    ?.power;
  const income = books?.fee_income;
  const dollars = (value: string | undefined) =>
    formatDollars(value === undefined ? undefined : BigInt(value));
  const xms = (amount: string | undefined) =>
    amount === undefined ? UNKNOWN : `${format(BigInt(amount), 6, 0)} XMS`;
  return (
    <aside className="stack">
      <section className="slip">
        <h2>{t("Votes")}</h2>
        <dl className="facts-list">
          <Row name={t("Total staked")} value={xms(staked)} />
          {address && <Row name={t("Your votes")} value={xms(power)} />}
        </dl>
        <p className="more">
          <Link href="/stake">{t("Get votes by staking XMS")}</Link>
        </p>
      </section>
      <section className="slip">
        <h2>{t("Fee income")}</h2>
        <dl className="facts-list">
          <Row name={t("From minting")} value={dollars(books?.fees_captured)} />
          {income && (
            <>
              <Row name={t("From exits")} value={dollars(income.exit)} />
              <Row name={t("Paid out so far")} value={dollars(income.paid)} />
              <Row name={t("Payable by a vote")} value={dollars(income.payable)} />
            </>
          )}
          <Row name={t("Next payout to stakers")} value={xms(next && (next.receipt?.to_stakers ?? "0"))} />
        </dl>
        <Source of={[solvency, distribution]} name={t("these fees")} />
      </section>
    </aside>
  );
}
