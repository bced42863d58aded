import type { Asset } from "mars-sdk";
import type { Terms } from "../../actions/exchange";
import { joinWarnings } from "../../actions/price-limits";
import { isArrival } from "../../actions/requote";
import type { Unchecked } from "../../chain/escrow/unchecked";
import { t } from "../../i18n";
import { isForeign, localOf } from "../../money/located";
import { type EscrowChecks, useEscrows } from "../treasury/use-escrows";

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

/** The warning if there is a sign that the voucher cannot return. */
function warningOf({ asset: { symbol }, figures, freeze, trouble }: EscrowChecks): Terms["warning"] {
  const losses = { stranded: 10_000n, ...(freeze.value?.transfer === "frozen" && { frozen: 10_000n }) };
  const severe = (text: string) => ({ text, severe: true, losses });
  if (trouble) {
    const { chain, text } = trouble;
    return severe(
      `${t("You could be left with {symbol} that cannot return to {chain}.", { symbol, chain })} ${text}`,
    );
  }
  if (freeze.value?.transfer !== "failed") return undefined;
  // An empty escrow has nothing to send.
  if (figures.value?.escrow === 0n && figures.error === undefined) return undefined;
  return severe(
    t(
      "You could be left with {symbol} that cannot leave this chain: a simulated transfer failed on the issuer's chain.",
      { symbol },
    ),
  );
}

/** The note if a probe that could have had an answer got none. */
function noteOf({ asset: { symbol }, freeze }: EscrowChecks): string[] {
  const reason = (freeze.cause as Partial<Unchecked> | undefined)?.reason;
  if (freeze.error === undefined || reason === "unlisted" || reason === "unsupported") return [];
  return [t("The app could not check whether the issuer has frozen {symbol}.", { symbol })];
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
  const warning = checks.map(warningOf).reduce(joinWarnings);
  const unchecked = warning ? undefined : checks.flatMap(noteOf).join(" ") || undefined;
  const waits =
    terms.facts.some(isArrival) && !warning && checks.some(({ freeze }) => !freeze.value && !freeze.error);
  const doubt = waits ? t("Checking…") : unchecked && t("Unknown: not checked for a freeze");
  const value = warning ? t("Maybe not: see the warning") : doubt;
  const facts = terms.facts.map((fact) => (value && isArrival(fact) ? { ...fact, value } : fact));
  const vouchers = checks.map(({ denom }) => denom);
  return {
    terms: { ...terms, facts, vouchers, unchecked, warning: joinWarnings(warning, terms.warning) },
    waits,
  };
}
