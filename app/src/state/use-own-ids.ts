import { type ContractName, findEvents } from "mars-sdk";
import { useAccount, useApp, useLoad } from "./hooks";

/** For each list: its contract, the event of joining it, and the key that names the account. */
const LISTS = {
  pool: ["swap", "mars_liquidity_added", "wasm-mars_liquidity_added.sender"],
  merchant: ["payments", "mars_merchant", "wasm-mars_merchant.owner"],
} as const satisfies Record<string, [ContractName, string, string]>;

/**
 * The pools or shops of the account's latest 30 transactions with any. Attackers can make the contracts' lists as long
 * as they like, but cannot add to these. A node without an index knows none.
 */
export function useOwnIds(list: keyof typeof LISTS): number[] {
  const { live, network } = useApp();
  const you = useAccount()?.address;
  const [contract, event, key] = LISTS[list];
  const load = async () => {
    const { searchTransactions } = await import("../chain/history");
    const found = await searchTransactions(
      live,
      `${key}='${you}' AND wasm-${event}._contract_address='${network.address(contract)}'`,
    );
    const events: Record<string, string>[] = found.flatMap(({ tx_result }) =>
      findEvents(tx_result.events, network.address(contract), event),
    );
    return [...new Set(events.map((each) => Number(each[list])))];
  };
  return useLoad([`own ${list}s`, you], you ? load : undefined).value ?? [];
}
