import type { AssetId, ContractName, Network, Querier } from "mars-sdk";
import { allPauses, allSources } from "mars-sdk";
import { t } from "../i18n";

/** `until` is absent if only the MarsDAO can end the pause. `asset` is set if the pause is of one asset. */
export type Paused = { what: string; until: number | undefined; asset?: AssetId | undefined };

/** `incomplete` is set if a contract could not be read. */
export type PauseList = { found: Paused[]; incomplete: boolean };

/** What each switch stops, by contract and switch. `of` is its asset, pool or channel. */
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
};

const CONTRACTS = [
  "treasury",
  "staking",
  "fixed-income",
  "payments",
  "bridge",
  "collector",
  "incentives",
  "membership",
  "genesis",
  "sale",
  "vesting",
  "swap",
  "airdrop",
] as const;

function stopped(network: Network, contract: string, named: string | object): string {
  const [kind = "", what = ""] = typeof named === "string" ? [named] : (Object.entries(named)[0] ?? []);
  const of = typeof what === "object" ? network.assetOf(what).symbol : String(what);
  return (
    STOPS[`${contract} ${kind}`]?.(of) ??
    t("“{name}” in the {contract} contract", { name: `${kind} ${of}`.trim(), contract })
  );
}

/** Everything that is paused in any contract at the time `now`. */
export async function readPauses(chain: Querier, network: Network, now: number): Promise<PauseList> {
  const running = async (contract: ContractName): Promise<Paused[]> =>
    (await chain.query(allPauses<string | { asset?: AssetId }>(network, contract))).pauses
      .filter(({ paused }) => paused)
      .map((entry) => ({
        what: stopped(network, contract, entry.switch),
        until: entry.state.pause?.until ?? undefined,
        asset: contract === "treasury" && typeof entry.switch === "object" ? entry.switch.asset : undefined,
      }));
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
