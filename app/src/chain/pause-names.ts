// Loaded only if something is paused.

import type { Network } from "mars-sdk";
import type { RouteResponse } from "mars-sdk/schema/hyperlane";
import { t } from "../i18n";
import { titleCase } from "./words";

/** What each switch stops, by contract and switch. `of` is its asset, pool, channel or chain. */
const STOPS: Record<string, (of: string) => string> = {
  "treasury mint": () => t("minting"),
  "treasury redeem": () => t("redemption"),
  "treasury settle": () => t("payouts from the queue"),
  "treasury allocate": () => t("moving treasury assets into pools"),
  "treasury asset": (of) => t("minting with {of}", { of }),
  "swap swap": (of) => t("swaps and deposits in pool {of}", { of }),
  "swap provide": (of) => t("deposits into pool {of}", { of }),
  "staking stake": () => t("new stakes"),
  "fixed-income trade": () => t("trading in notes"),
  "fixed-income borrow": () => t("new loans"),
  "payments pay": () => t("shop payments"),
  "bridge out": (of) => t("outbound transfers over {of}", { of }),
  "bridge home": (of) => t("inbound transfers over {of}", { of }),
  "hyperlane out": (of) => t("transfers to {of}", { of }),
  "hyperlane home": (of) => t("deposits from {of}", { of }),
};

export function stopped(
  network: Network,
  contract: string,
  named: string | object,
  routes: RouteResponse[],
): string {
  const [kind = "", what = ""] = typeof named === "string" ? [named] : (Object.entries(named)[0] ?? []);
  const route = routes.find(({ terms }) => terms.domain === what);
  const of =
    typeof what === "object"
      ? network.assetOf(what).symbol
      : route
        ? titleCase(route.terms.name)
        : String(what);
  return (
    STOPS[`${contract} ${kind}`]?.(of) ??
    t("“{name}” in the {contract} contract", { name: `${kind} ${of}`.trim(), contract })
  );
}
