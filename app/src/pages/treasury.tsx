import type { Backing, Network } from "mars-sdk";
import type { Position } from "mars-sdk/schema/treasury";
import { Answer, together } from "../features/figures/answer";
import { PriceNotes } from "../features/figures/price-notes";
import { Source } from "../features/figures/source";
import { Composition } from "../features/treasury/composition";
import { Escrows, EscrowWarning } from "../features/treasury/escrows";
import { Pauses } from "../features/treasury/pauses";
import { ReserveLimitRows } from "../features/treasury/reserve-limits";
import { TreasuryAssets } from "../features/treasury/treasury-assets";
import { UsdmHistory } from "../features/treasury/usdm-history";
import { formatBacking, soleCoin, useBacking } from "../features/treasury/use-backing";
import { listOf, t } from "../i18n";
import { format, formatSignificant, inDollars } from "../money/amount";
import { useAnswer, useApp, useTitle } from "../state/hooks";
import { Row } from "../ui/row";
import { type Column, Table } from "../ui/table";

const whole = (amount: string | bigint) => format(BigInt(amount), 6, 0);

/** The balance sheet of the treasury. */
export default function Treasury() {
  useTitle(t("Treasury"));
  const { network } = useApp();
  const solvency = network.query("treasury", { solvency: {} });
  const assets = network.query("treasury", { assets: {} });
  const answer = together(useAnswer(solvency), useAnswer(assets), useBacking());
  return (
    <Answer of={answer} height="36rem">
      {([books, { assets: held }, backing]) => (
        <div className="page">
          <section>
            <EscrowWarning />
            <h1>{headline(backing)}</h1>
            <Composition of={backing} />
            <PriceNotes assets={backing.holdings.map(({ asset }) => asset)} />
            <dl className="facts-list narrow">
              <Surplus of={backing} />
              <Row name={t("XMS reserve")} value={`${whole(books.reserve)} XMS`} />
              <ReserveLimitRows />
              <Row
                name={t("Market value of XMS")}
                value={
                  books.control_ratio && books.unpriced.length === 0
                    ? t("{amount} times the assets", { amount: format(BigInt(books.control_ratio), 4, 1) })
                    : t("Unknown")
                }
              />
              <Row
                name={t("Spending limit left today")}
                value={books.unpriced.length === 0 ? inDollars(whole(books.spend_left)) : t("Unknown")}
              />
            </dl>
            <div className="more">
              <Source of={[assets, solvency]} name={t("this balance")} />
            </div>
          </section>
          <TreasuryAssets held={held} />
          <Escrows held={held} />
          <Positions />
          <UsdmHistory />
          <Pauses />
          <Invariants />
        </div>
      )}
    </Answer>
  );
}

function headline(backing: Backing): string {
  const [assets, supply] = [formatBacking(backing), whole(backing.owed)];
  if (backing.unpriced.length > 0)
    return t("The value of the assets behind {supply} USDM is unknown", { supply });
  return soleCoin(backing)
    ? t("{assets} back {supply} USDM", { assets, supply })
    : t("{assets} of assets back {supply} USDM", { assets, supply });
}

function Surplus({ of }: { of: Backing }) {
  const { value, owed, unpriced } = of;
  if (value === undefined || unpriced.length > 0) return null;
  return value < owed ? (
    <Row name={t("Shortfall")} value={formatBacking(of, owed - value)} />
  ) : (
    <Row name={t("Surplus")} value={formatBacking(of, value - owed)} />
  );
}

const KINDS = { usdm: t("Liquidity for USDM"), xms: t("Liquidity for XMS"), yield: t("Yield") };

/** What an open position pairs with XMS is surplus, and is not counted among the assets. */
const isBacking = ({ kind, exit_only }: Position) => kind !== "xms" || exit_only;

function Positions() {
  const { network } = useApp();
  const question = network.query("treasury", { positions: {} });
  const positions = useAnswer(question).value?.positions ?? [];
  const columns: Column<(typeof positions)[number]>[] = [
    {
      name: t("Pool"),
      text: ({ position }) =>
        `${position.pool}: ${listOf(position.assets.map((asset) => network.assetOf(asset).symbol))}`,
    },
    { name: t("Purpose"), text: ({ position }) => KINDS[position.kind] },
    { name: t("Backs USDM"), text: ({ position }) => (isBacking(position) ? t("Yes") : t("No")) },
    { name: t("Worth"), text: ({ position, fair }) => fairText(network, position, fair) },
    { name: t("USDM minted"), number: true, text: ({ position }) => whole(position.minted) },
    { name: t("Cap"), number: true, text: ({ position }) => inDollars(whole(position.cap)) },
  ];
  if (positions.length === 0) return null;
  return (
    <Table
      name={t("Liquidity positions")}
      columns={columns}
      rows={positions}
      id={({ position }) => String(position.pool)}
    />
  );
}

const fairText = (network: Network, position: Position, fair: string[]) =>
  position.assets
    .map(
      (asset, at) =>
        `${formatSignificant(BigInt(fair[at] ?? 0), position.decimals[at] ?? 0)} ${network.assetOf(asset).symbol}`,
    )
    .join(" + ");

/** `ledger_of_native:uusdc_is_held` in words. */
const invariantName = (network: Network, name: string) =>
  name.replace(/(native|cw20):[^_]+/, (key) => network.assetOf(key).symbol).replaceAll("_", " ");

/** The invariants of the balance sheet, checked by the treasury itself. */
function Invariants() {
  const { network } = useApp();
  const question = network.query("treasury", { invariants: {} });
  const answer = useAnswer(question);
  return (
    <section>
      <h2>{t("Invariants")}</h2>
      <Answer of={answer}>
        {({ invariants }) => {
          const broken = invariants.filter((law) => !law.holds);
          return (
            <>
              {broken.length > 0 ? (
                <p className="note bad">
                  <b>
                    {t("{count, plural, one {# invariant is} other {# invariants are}} broken.", {
                      count: broken.length,
                    })}
                  </b>{" "}
                  {broken.map((law) => invariantName(network, law.name)).join(", ")}
                </p>
              ) : (
                <p className="note good">
                  {t("All {count} accounting invariants hold.", { count: invariants.length })}
                </p>
              )}
              <details>
                <summary>{t("Show all")}</summary>
                <ul className="invariants">
                  {invariants.map(({ name, left, relation, right }) => (
                    <li key={name}>
                      {invariantName(network, name)}{" "}
                      <span className="dim">
                        {left} {relation} {right}
                      </span>
                    </li>
                  ))}
                </ul>
              </details>
            </>
          );
        }}
      </Answer>
      <div className="more">
        <Source of={[question]} name={t("the invariants")} />
      </div>
    </section>
  );
}
