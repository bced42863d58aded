import { Link } from "wouter-preact";
import { listOf, t } from "../../i18n";
import { useAnswer, useApp } from "../../state/hooks";
import { Icon } from "../../ui/marks";
import { soleCoin, useBacking } from "../treasury/use-backing";

/** How a holder can lose money. */
export function Risks() {
  return (
    <section className="points risks">
      <h2 className="title">{t("The risks")}</h2>
      <ul>
        {[t("The code has not been audited."), useBackingRisk(), t("You trust this chain's validators.")].map(
          (risk) => (
            <li key={risk}>
              <Icon name="warning" />
              {risk}
            </li>
          ),
        )}
      </ul>
      <Link href="/manual/protocol/losses">{t("All risks")}</Link>
    </section>
  );
}

/** The surplus and the XMS reserve may absorb a fall, but USDM is no safer than a dollar coin that alone backs it. */
function useBackingRisk(): string {
  const { network } = useApp();
  const backing = useBacking().value;
  const entries = useAnswer(network.query("treasury", { assets: {} })).value?.assets ?? [];
  const [first, second] = backing?.holdings ?? [];
  const coin = !second && first?.asset.symbol === "USDC" ? first : backing && soleCoin(backing);
  if (coin) return t("If {symbol} falls, USDM falls too.", { symbol: coin.asset.symbol });
  const assets = backing?.holdings.length
    ? backing.holdings.map(({ asset }) => asset)
    : entries.map(({ asset }) => network.assetOf(asset));
  const symbols = assets.map(({ symbol }) => symbol);
  return t("If {assets} falls, USDM can fall too.", {
    assets: listOf(symbols, "disjunction") || t("its backing"),
  });
}
