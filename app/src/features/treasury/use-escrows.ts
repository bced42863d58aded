import { useQueries } from "@tanstack/preact-query";
import type { Asset, AssetId, Network } from "mars-sdk";
import type { Verdict } from "../../chain/escrow/check";
import type { Freeze } from "../../chain/escrow/freeze";
import { chainName } from "../../chain/name";
import { t } from "../../i18n";
import { formatExact } from "../../money/amount";
import { type Answered, useApp } from "../../state/hooks";
import { useFreezes } from "./use-freezes";

const MINUTE = 60_000;

/** The two checks of a voucher's escrow. After a failure, each keeps its last value beside the error. */
export type EscrowChecks = {
  denom: string;
  asset: Asset;
  figures: Answered<Verdict>;
  freeze: Answered<Freeze>;
  /** Why the voucher may not be able to return, if a check says so. */
  trouble: { chainId: string; chain: string; text: string } | undefined;
};

export const exactly = (amount: bigint, { symbol, decimals }: Asset): string =>
  `${formatExact(amount, decimals)} ${symbol}`;

/** Checks the vouchers among these assets of the protocol's chain, `every` so many milliseconds. */
export function useEscrows(ids: AssetId[], every = MINUTE): EscrowChecks[] {
  const app = useApp();
  const { live, network } = app.home ?? app;
  const denoms = [
    ...new Set(ids.flatMap((id) => ("native" in id && id.native.startsWith("ibc/") ? id.native : []))),
  ];
  const compare = async (denom: string) =>
    (await import("../../chain/escrow/check")).checkEscrow(live.rpc, network, denom);
  const queries = denoms.map((denom) => live.loaded(["escrow", denom], () => compare(denom), every));
  const compared = useQueries({ queries }, live.cache);
  const probed = useFreezes(denoms, every);
  return denoms.map((denom, at) => {
    const asset = network.assetOf({ native: denom });
    const [figures, freeze] = [compared[at]?.data ?? {}, probed[at] ?? {}];
    return { denom, asset, figures, freeze, trouble: troubleOf(network, asset, figures.value, freeze.value) };
  });
}

function troubleOf(
  network: Network,
  asset: Asset,
  figures?: Verdict,
  freeze?: Freeze,
): EscrowChecks["trouble"] {
  const chainId = (figures ?? freeze)?.source.chainId;
  if (chainId === undefined) return undefined;
  const chain = chainName(network, chainId);
  const text = [
    freeze?.transfer === "frozen" &&
      t("A node of {chain} reports that the issuer has frozen the {symbol} in escrow there.", {
        chain,
        symbol: asset.symbol,
      }),
    figures?.shortfall &&
      t("A node of {chain} reports that {amount} could not return there.", {
        chain,
        amount: exactly(figures.shortfall, asset),
      }),
  ]
    .filter(Boolean)
    .join(" ");
  return text === "" ? undefined : { chainId, chain, text };
}
