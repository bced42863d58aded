// Routes and their errors in the reader's language.

import type { Asset, Network } from "mars-sdk";
import { HyperlaneError, type HyperlaneErrorCode, type RemoteRoute, returnOutlook } from "mars-sdk/hyperlane";
import type { Terms } from "../actions/exchange";
import type { Limit } from "../actions/limit";
import { lossWarning } from "../actions/loss";
import { titleCase } from "../chain/words";
import { t } from "../i18n";
import { UserError } from "../i18n/user-error";
import { formatExact } from "../money/amount";
import type { Backed } from "../money/dollars";
import { formatCountdown } from "../money/time";
import { codeOf, DECLINED, Switched, UNKNOWN_CHAIN } from "./wallet";

export const formatUsdm = (amount: bigint | string): string => `${formatExact(BigInt(amount), 6)} USDM`;

/** "USDM on Ethereum". */
export function remoteUsdm(network: Network, { name }: RemoteRoute): Backed & { chain: { name: string } } {
  const asset: Asset = network.asset("USDM");
  return {
    ...asset,
    key: `${asset.key}@${name}`,
    chain: { name: titleCase(name) },
    backing: (amount) => [{ asset, amount }],
  };
}

const COINS = new Map([
  ["ethereum", "ETH"],
  ["avalanche", "AVAX"],
]);

/** An amount of the coin that pays for gas on a route's chain. */
export function formatGasCoin({ name }: RemoteRoute, wei: bigint): string {
  const [amount, symbol] = [formatExact(wei, 18), COINS.get(name)];
  return symbol
    ? `${amount} ${symbol}`
    : t("{amount} in the coin of {chain}", { amount, chain: titleCase(name) });
}

export function dailyLimit(route: RemoteRoute, way: "out" | "home"): Limit {
  const { daily, left, paused } = route[way];
  return {
    name: way === "out" ? t("Daily outbound limit") : t("Daily inbound limit"),
    total: daily,
    left: paused ? 0n : left,
    note: paused ? t("Paused at the moment.") : t("Refills over a day."),
    queues: way === "home",
  };
}

/** When a return would be paid, and what its sender must accept first. */
export function returnTerms(
  route: RemoteRoute,
  amount: bigint,
  supply: bigint | undefined,
): { arrives: string; warning: Terms["warning"] } {
  const { paused, atOnce, uncovered, wait, ahead, deficit } = returnOutlook(
    route,
    amount,
    supply ?? route.escrow,
  );
  const risks = [
    paused &&
      t("Deposits over this route are paused. Your USDM would be burned now, and paid only after the pause."),
    uncovered > 0n &&
      t("This route holds too little USDM, so {amount} may never be paid.", {
        amount: formatUsdm(uncovered),
      }),
    deficit > 0n &&
      t("This route holds {amount} less than it owes, so the last deposits may never be paid.", {
        amount: formatUsdm(deficit),
      }),
  ].filter(Boolean);
  if (risks.length > 0) return { arrives: t("Uncertain"), warning: { text: risks.join(" "), severe: true } };
  if (wait === 0) return { arrives: t("Once a relayer delivers it"), warning: undefined };
  const earlier =
    ahead > 0n && t("Up to {amount} of earlier deposits may be waiting.", { amount: formatUsdm(ahead) });
  const limit = t(
    "The daily limit allows {amount} now. The rest follows in installments, and cannot be cancelled.",
    {
      amount: formatUsdm(atOnce),
    },
  );
  return {
    arrives: t("In {time} or more", { time: formatCountdown(wait) }),
    warning: { text: earlier ? `${earlier} ${limit}` : limit, severe: false },
  };
}

const notLinked = (chain: string): string =>
  t("The token on {chain} is not linked to this network, so a deposit would be lost.", { chain });

const PROBLEMS: Partial<Record<HyperlaneErrorCode, (to: string) => string>> = {
  bad_address: (to) => t("This is not an address on {to}.", { to }),
  wrong_kind: (to) => t("This is not an address on {to}.", { to }),
  bad_checksum: () => t("This address has a wrong checksum, so it may contain a typo."),
  burn_address: () => lossWarning({ kind: "burn" }),
  not_an_account: () => t("This is not a personal account. USDM that is deposited to it would be lost."),
  not_enrolled: notLinked,
  wrong_tree: notLinked,
  bad_response: (chain) => t("Your wallet's node does not find USDM on {chain}.", { chain }),
  wrong_chain: (chain) => t("Your wallet is not on {chain}.", { chain }),
  balance: () => t("The balance is too small for that."),
};

/** An error of the package or of a wallet. `chain` names the chain that it is about. */
export function problemOf(error: unknown, chain: string): string {
  if (error instanceof HyperlaneError) return PROBLEMS[error.code]?.(chain) ?? error.message;
  if (error instanceof Switched) {
    return error.what === "chain"
      ? t("Your wallet is not on {chain}.", { chain })
      : t("Your wallet has switched to another account.");
  }
  if (codeOf(error) === DECLINED) return t("You declined in the wallet.");
  if (codeOf(error) === UNKNOWN_CHAIN) return t("Add {chain} to your wallet's networks first.", { chain });
  // Wallets reject with plain objects.
  return String((error as { message?: unknown } | undefined)?.message ?? error);
}

/** For `catch`: words the errors of the package and of EVM wallets, and leaves the others to `explainError`. */
export const inWords =
  (chain: string) =>
  (cause: unknown): never => {
    const words = problemOf(cause, chain);
    throw words === (cause as Partial<Error> | undefined)?.message ? cause : new UserError(words, { cause });
  };
