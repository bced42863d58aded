import type { Network } from "./network.js";

/** The DAO can spend what it holds, and the collector passes it on to stakers. */
const CAN_HOLD = ["governance", "collector"];

/** Why funds that are simply transferred to an address would be lost; undefined if nothing says so. */
export function lossAt(network: Network, address: string): string | undefined {
  const cw20 = address.toLowerCase();
  const contract = network.contractAt(cw20) ?? network.knownAsset({ cw20 })?.symbol;
  if (contract === undefined || CAN_HOLD.includes(contract)) return undefined;
  return `This is the address of the ${contract} contract, which credits nobody: what it gets this way is lost.`;
}
