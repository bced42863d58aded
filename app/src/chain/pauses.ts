import type { ContractName, Network, Querier } from "mars-sdk";
import { contractQuery } from "mars-sdk";
import { t } from "../i18n";

/** `until` is absent if only the MarsDAO can end the pause. */
export type Paused = { what: string; until: number | undefined };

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

const UNPAGED = [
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
] as const;
/** Each pool has two switches. */
const POOLS = 30;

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
  type Entry = {
    switch: string | object;
    paused: boolean;
    state: { pause?: { until?: number | null } | null };
  };
  const switches = async (contract: ContractName, page: object = {}): Promise<Entry[]> => {
    if (!network.has(contract)) return [];
    return (
      await chain.query(contractQuery<{ pauses: Entry[] }>(network.address(contract), { pauses: page }))
    ).pauses;
  };
  const pools = async (after: number): Promise<Entry[]> => {
    const page = await switches("swap", { start_after: after, limit: POOLS });
    return page.length < 2 * POOLS ? page : [...page, ...(await pools(after + POOLS))];
  };
  const running = async (contract: string, entries: Promise<Entry[]>): Promise<Paused[]> =>
    (await entries)
      .filter(({ paused }) => paused)
      .map((entry) => ({
        what: stopped(network, contract, entry.switch),
        until: entry.state.pause?.until ?? undefined,
      }));
  const prices = async (): Promise<Paused[]> => {
    if (!network.has("oracle")) return [];
    const { sources } = await chain.query(network.query("oracle", { sources: { limit: 40 } }));
    return sources.flatMap(({ asset, switch: { pause } }) =>
      pause && (pause.until == null || pause.until > now)
        ? {
            what: t("the price of {symbol}", { symbol: network.assetOf(asset).symbol }),
            until: pause.until ?? undefined,
          }
        : [],
    );
  };
  const all = await Promise.allSettled([
    ...UNPAGED.map((contract) => running(contract, switches(contract))),
    prices(),
    running("swap", pools(0)),
    running("airdrop", switches("airdrop", { limit: 100 })),
  ]);
  return {
    found: all.flatMap((each) => (each.status === "fulfilled" ? each.value : [])),
    incomplete: all.some(({ status }) => status === "rejected"),
  };
}
