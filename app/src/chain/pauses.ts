import type { AssetId, ContractName, Network, Querier } from "mars-sdk";
import { allPauses, allSources } from "mars-sdk";
import { t } from "../i18n";
import { everPaused } from "./paused-pools";

/** `until` is absent if only the MarsDAO can end the pause. `asset` is set if the pause is of one asset. */
export type Paused = { what: string; until: number | undefined; asset?: AssetId | undefined };

/** `incomplete` is set if a contract could not be read. */
export type PauseList = { found: Paused[]; incomplete: boolean };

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

/** Everything that is paused in any contract at the time `now`. */
export async function readPauses(chain: Querier, network: Network, now: number): Promise<PauseList> {
  const running = async (contract: ContractName): Promise<Paused[]> => {
    const pools = contract === "swap" ? await chain.query(everPaused(network)) : undefined;
    const { pauses } = await chain.query(allPauses<string | { asset?: AssetId }>(network, contract, pools));
    if (!pauses.some(({ paused }) => paused)) return [];
    const { stopped } = await import("./pause-names");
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
