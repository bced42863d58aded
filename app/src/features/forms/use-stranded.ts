import type { Asset } from "mars-sdk";
import type { Terms } from "../../actions/exchange";
import { joinWarnings } from "../../actions/price-limits";
import { t } from "../../i18n";
import { isForeign, localOf } from "../../money/located";
import { useEscrows } from "../treasury/use-escrows";

/** What is bought or sent home. Whoever withdraws a deposit pays nothing, and deposits from abroad have a band. */
function atStake({ pays, gets, returns }: Terms): Asset[] {
  const paid = pays.map(({ asset }) => localOf(asset).key);
  const bought = gets
    .filter(
      ({ asset, amount }) =>
        amount > 0n && paid.length > 0 && (isForeign(asset) || !paid.includes(asset.key)),
    )
    .map(({ asset }) => localOf(asset));
  return returns ? [...bought, returns] : bought;
}

/**
 * Asks for consent if the terms may leave the user with a voucher that cannot return to its issuer. It forbids nothing,
 * because a node may lie and a holder must be able to exit. Only a transfer to the issuer `waits` for the first answer.
 * The check of `likely` starts before there are terms.
 */
export function useStranded<T extends Terms>(
  terms: T | undefined,
  likely?: Asset,
): { terms: T | undefined; waits: boolean } {
  const assets = terms ? atStake(terms) : [];
  const checks = useEscrows([...assets, ...(likely ? [localOf(likely)] : [])].map(({ id }) => id)).filter(
    ({ asset }) => assets.some(({ key }) => key === asset.key),
  );
  if (terms === undefined || checks.length === 0) return { terms, waits: false };
  const warning = checks
    .map(({ asset: { symbol }, trouble }): Terms["warning"] => {
      if (trouble === undefined) return undefined;
      const risk = t("You could be left with {symbol} that cannot return to {chain}.", {
        symbol,
        chain: trouble.chain,
      });
      return { text: `${risk} ${trouble.text}`, severe: true, losses: { stranded: 10_000n } };
    })
    .reduce(joinWarnings);
  const isArrival = ({ name }: { name: string }) => name === t("Arrives");
  const waits =
    !warning && terms.facts.some(isArrival) && checks.some(({ freeze }) => !freeze.value && !freeze.error);
  const value = warning ? t("Maybe not: see the warning") : waits && t("Checking…");
  const facts = terms.facts.map((fact) => (value && isArrival(fact) ? { ...fact, value } : fact));
  return { terms: { ...terms, facts, warning: joinWarnings(warning, terms.warning) }, waits };
}
