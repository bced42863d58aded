import type { AssetId, ContractName, Network, Querier } from "mars-sdk";
import { allPauses, allSources, knownPools } from "mars-sdk";
import type { RouteResponse } from "mars-sdk/schema/hyperlane";
import { t } from "../i18n";
import { titleCase } from "./words";

/** `until` is absent if only the MarsDAO can end the pause. `asset` is set if the pause is of one asset. */
export type Paused = { what: string; until: number | undefined; asset?: AssetId | undefined };

/** `incomplete` is set if a contract could not be read. */
export type PauseList = { found: Paused[]; incomplete: boolean };

/** What each switch stops, by contract and switch. `of` is its asset, pool, channel or chain. */
const STOPS: Record<string, (of: string) => string> = {
  "treasury mint": () => t("minting"),
  "treasury redeem": () => t("redemption"),
  "treasury settle": () => t("payouts from the queue"),
  "treasury allocate": () => t("moving treasury assets into pools"),
  "treasury asset": (of) => t("minting with {of}", { of }),
  "swap swap": (of) => t("swaps in pool {of}", { of }),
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

const CONTRACTS = [
  "treasury",
  "staking",
  "fixed-income",
  "payments",
  "bridge",
  "hyperlane",
  "collector",
  "incentives",
  "membership",
  "genesis",
  "sale",
  "vesting",
  "swap",
  "airdrop",
] as const;

function stopped(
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

/** Everything that is paused in any contract at the time `now`, except in pools of unknown tokens. */
export async function readPauses(chain: Querier, network: Network, now: number): Promise<PauseList> {
  const running = async (contract: ContractName): Promise<Paused[]> => {
    const known = contract === "swap" ? await chain.query(knownPools(network)) : undefined;
    const { pauses } = await chain.query(
      allPauses<string | { asset?: AssetId }>(network, contract, known?.pools),
    );
    const routes =
      contract === "hyperlane" ? (await chain.query(network.query(contract, { routes: {} }))).routes : [];
    return pauses
      .filter(({ paused }) => paused)
      .map((entry) => ({
        what: stopped(network, contract, entry.switch, routes),
        until: entry.state.pause?.until ?? undefined,
        asset: contract === "treasury" && typeof entry.switch === "object" ? entry.switch.asset : undefined,
      }));
  };
  const prices = async (): Promise<Paused[]> => {
    if (!network.has("oracle")) return [];
    const { sources } = await chain.query(allSources(network));
    return sources.flatMap(({ asset, switch: { pause } }) =>
      pause && (pause.until == null || pause.until > now)
        ? {
            what: t("the price of {symbol}", { symbol: network.assetOf(asset).symbol }),
            until: pause.until ?? undefined,
            asset,
          }
        : [],
    );
  };
  const all = await Promise.allSettled([
    ...CONTRACTS.filter((contract) => network.has(contract)).map(running),
    prices(),
  ]);
  return {
    found: all.flatMap((each) => (each.status === "fulfilled" ? each.value : [])),
    incomplete: all.some(({ status }) => status === "rejected"),
  };
}
