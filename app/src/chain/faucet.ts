// The two sources of test coins.

import { bankBalances, type Network } from "mars-sdk";
import { t } from "../i18n";
import { UserError } from "../i18n/user-error";
import type { Live } from "./live";

/** For fees, and to mint with. */
const COINS = { MARS: 100_000_000n, USDC: 10_000_000_000n };
/** In milliseconds. A request may queue for 30 seconds, and the faucet answers once its transfer is in a block. */
const PATIENCE = 90_000;

/** Uses the developer controls of a local chain. */
export async function createCoins(
  live: Live,
  network: Network,
  address: string,
  symbols: (keyof typeof COINS)[] = ["MARS", "USDC"],
): Promise<void> {
  const had = await live.query(bankBalances(address));
  const given = symbols.map((symbol) => {
    const denom = network.asset(symbol).key.replace("native:", "");
    return `${(had.get(denom) ?? 0n) + COINS[symbol]}${denom}`;
  });
  await live.rpc.call("dev_setBalance", { address, coins: given.join(",") });
}

/** Asks CosmJS's faucet, which a testnet serves at its first RPC address. */
export async function askFaucet(network: Network, address: string, denom: string): Promise<void> {
  const response = await fetch(new URL("/credit", network.rpcs[0]), {
    method: "POST",
    headers: { "content-type": "application/json" },
    body: JSON.stringify({ address, denom }),
    signal: AbortSignal.timeout(PATIENCE),
  }).catch((cause) => {
    throw new UserError(t("The faucet cannot be reached."), { cause });
  });
  const { status } = response;
  if (status === 429) throw new UserError(t("The faucet has had too many requests. Try again in a minute."));
  // A node without a faucet may also answer with status 200.
  if ((await response.text()) !== "ok")
    throw new UserError(t("The faucet sent no coins (HTTP status {status}).", { status }));
}
