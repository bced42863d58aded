import { allCampaigns, type ContractName, mapQuery, type Query } from "mars-sdk";
import { useAccount, useAnswers, useApp, useNow } from "../state/hooks";

/** The paths of the pages that have ended, or have nothing for this account. A page whose check fails is not idle. */
export function useIdlePages(): string[] {
  const { network } = useApp();
  const address = useAccount()?.address;
  const now = useNow();
  const raise = (contract: "genesis" | "sale") => [
    mapQuery(network.query(contract, { event: {} }), ({ status }) => status === "open"),
    ...(address
      ? [
          mapQuery(
            network.query(contract, { simulate_claim: { address } }),
            ({ refusal }) => refusal?.code !== "not_found" && refusal?.code !== "claimed",
          ),
        ]
      : []),
  ];
  const pages: [path: string, needs: ContractName, signsOfUse: () => Query<boolean>[]][] = [
    ["/launch", "genesis", () => raise("genesis")],
    ["/sale", "sale", () => raise("sale")],
    [
      "/airdrops",
      "airdrop",
      () => [mapQuery(allCampaigns(network), ({ campaigns }) => campaigns.some(({ end }) => end > now))],
    ],
    [
      "/vesting",
      "vesting",
      () =>
        address
          ? [
              mapQuery(
                network.query("vesting", { account: { address } }),
                ({ claimable, locked }) => claimable !== "0" || locked !== "0",
              ),
            ]
          : [],
    ],
    [
      "/membership",
      "membership",
      () => [
        mapQuery(
          network.query("membership", { drops_without_art: { limit: 1 } }),
          ({ drops }) => drops.length > 0,
        ),
      ],
    ],
  ];
  const checks = pages.flatMap(([path, needs, signsOfUse]) =>
    network.has(needs) ? signsOfUse().map((query) => ({ path, query })) : [],
  );
  const inUse = useAnswers(checks.map(({ query }) => query)).map(
    ({ value, error }, at) => (value || error !== undefined) && checks[at]?.path,
  );
  return pages.map(([path]) => path).filter((path) => !inUse.includes(path));
}
