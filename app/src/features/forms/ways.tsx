import type { Asset, Way } from "mars-sdk";
import type { Input, Preview } from "../../actions/exchange";
import { explain } from "../../actions/explain";
import { amountOf, formatAmount, formatBalance } from "../../actions/preview";
import { WAY_NAMES } from "../../actions/trade";
import { t } from "../../i18n";
import { useNow } from "../../state/hooks";
import { Worth } from "../figures/worth";

type Props = {
  of: Preview[];
  wanted: Asset | undefined;
  /** The amount that was entered. The ways differ in the other one. */
  side: Input["side"];
  chosen: Way | undefined;
  choose: (way: Way) => void;
};

/** Every way to make a trade, with what it pays or why it is closed. */
export function Ways({ of, wanted, side, chosen, choose }: Props) {
  const now = useNow();
  if (of.length === 0) return null;
  return (
    <fieldset className="ways" aria-label={t("Ways to trade")}>
      {of.map(({ way = "swap", best, outcome, refusal }) => {
        const gets = outcome?.gets.map(formatBalance).join(" + ");
        const pays = outcome?.pays.map(formatAmount).join(" + ");
        const says = !outcome
          ? refusal
            ? explain(refusal, now).problem
            : t("There is no quote for this.")
          : outcome.waits
            ? outcome.label
            : side === "get"
              ? t("{gets} for {pays}", { gets, pays })
              : gets;
        return (
          <button
            key={way}
            type="button"
            disabled={!outcome}
            aria-pressed={outcome !== undefined && way === chosen}
            onClick={() => choose(way)}
          >
            <span className="row-text">
              <b>{WAY_NAMES[way]}</b> <span className="dim">{says}</span>
            </span>
            <span className="row-end">
              {best && of.length > 1 && <span className="badge for">{t("Best")}</span>}
              {outcome && !amountOf(outcome.gets, wanted) && !outcome.waits && (
                <span className="badge">{t("Other assets")}</span>
              )}
              {outcome && (
                <Worth
                  of={[...outcome.gets, ...(outcome.waits ?? [])]}
                  less={side === "get" ? outcome.pays : []}
                />
              )}
            </span>
          </button>
        );
      })}
    </fieldset>
  );
}
