import type { AssetId } from "mars-sdk";
import { network } from "./network";

/** The oracle's inspection of a price. `code` is why it refuses to use it. */
export const inspection = (median: string, code?: "paused" | "no_price", age = 0) => ({
  price: { median, band: { low: median, high: median }, age },
  path: [{ source: "feeders" }],
  verdicts: code ? [{ action: "mint", refusal: { code } }] : [],
});

/** The inspection of a price that is fixed at $1. */
export const fixedPrice = (code?: "paused") => ({ ...inspection("1", code), path: [{ source: "fixed" }] });

/** The answers of an oracle with these inspections, by symbol. */
export const oracleOf = (inspections: Record<string, object | undefined>) => ({
  inspect: ({ asset }: { asset: AssetId }) => inspections[network.assetOf(asset).symbol],
  feeds: {},
});
