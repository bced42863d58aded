import { balance, type Network, NodeError } from "mars-sdk";
import { accountOf } from "mars-sdk/signing";
import type { Live } from "../../chain/live";

export type Usage = "used" | "unused" | "unchecked";

/** Whether the chain has ever seen an account. A node that fails says nothing either way. */
export async function usageOf(live: Live, network: Network, address: string): Promise<Usage> {
  if (live.connection === "wrong chain") return "unchecked";
  const exists = live.query(accountOf(address)).catch((error) => {
    if (error instanceof NodeError && /account .*not found/.test(error.message)) return undefined;
    throw error;
  });
  // Receiving tokens does not create an account.
  const tokens = network.assets
    .filter(({ id }) => "cw20" in id)
    .map((token) => live.query(balance(address, token)));
  const signs = await Promise.allSettled([exists, ...tokens]);
  if (signs.some((sign) => sign.status === "fulfilled" && sign.value)) return "used";
  return signs.some(({ status }) => status === "rejected") ? "unchecked" : "unused";
}
