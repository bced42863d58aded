import { mapQuery, type Network, pay } from "mars-sdk";
import type { DepositResponse, TermsBaseOfAssetBaseOfAddr as Terms } from "mars-sdk/schema/sale";
import { t } from "../i18n";
import { format, formatExact, max, min, parseDecimal } from "../money/amount";
import { formatDuration } from "../money/time";
import type { Exchange, Preview } from "./exchange";
import { refund, share } from "./raise";

/** Units of XMS times those of a price. */
const SCALE = 10n ** 24n;
/** Buyers share half of what is left unsold, but at most a tenth of what was sold. */
const MAX_BONUS = 10n;
/** Seconds after its end from which anyone can cancel a sale whose coin is paused. */
export const CANCEL_AFTER = 3 * 86_400;

/** The result of a sale that ended with these payments. */
export function saleOutcome({ price, decimals, supply }: Terms, paid: bigint) {
  const [atomics, unit, all] = [parseDecimal(price), 10n ** BigInt(decimals), BigInt(supply)];
  const whole = (all * atomics * unit + SCALE - 1n) / SCALE;
  const sold = min(atomics === 0n ? 0n : (paid * SCALE) / (atomics * unit), all);
  return { accepted: min(paid, whole), sold, bonus: min((all - sold) / 2n, sold / MAX_BONUS) };
}

/** What one account gets of it. */
export function saleShare(terms: Terms, own: bigint, all: bigint) {
  const { accepted, sold, bonus } = saleOutcome(terms, all);
  return { xms: share(sold + bonus, own, all), refund: refund(own, accepted, all) };
}

/** Pays into the sale. Shows what all payments of the account would get. */
export function buy(network: Network, terms: Terms, had: DepositResponse | undefined): Exchange {
  const asset = network.assetOf(terms.asset);
  const before = BigInt(had?.amount ?? 0);
  const cap = BigInt(terms.account_cap);
  return {
    verb: t("Buy"),
    ...(cap > 0n && { most: max(0n, cap - before) }),
    pays: [asset],
    gets: [],
    previews: ({ amount }) => [
      mapQuery(network.query("sale", { event: {} }), ({ deposits }): Preview => {
        const own = before + amount;
        if (cap > 0n && own > cap) {
          const [value, limit] = [own.toString(), terms.account_cap];
          return { refusal: { code: "account_cap", message: "", value, limit } };
        }
        const { xms, refund } = saleShare(terms, own, BigInt(deposits) + amount);
        const paid = `${formatExact(amount, asset.decimals)} ${asset.symbol}`;
        return {
          outcome: {
            pays: [{ asset, amount }],
            gets: [],
            facts: [
              { name: t("If it ended now"), value: `${format(xms, 6)} XMS` },
              { name: t("Amount refunded"), value: `${formatExact(refund, asset.decimals)} ${asset.symbol}` },
              {
                name: t("Released over"),
                value: t("{duration} from the end", { duration: formatDuration(terms.release) }),
              },
            ],
            label: t("Pay {amount}", { amount: paid }),
            calls: () => [pay(network.address("sale"), { asset, amount }, { buy: {} })],
          },
        };
      }),
    ],
  };
}
