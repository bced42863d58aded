// Anyone can open a channel from a chain that claims another's id, and keep the coins that are sent over it.

import { type Channel, type ConnectedChain, type NetworkFile, TRANSFER_PORT } from "mars-sdk";

/**
 * Keeps the transfer channels that the network file lists, or that its assets `came` over. A devnet keeps the others
 * too, after those. The bridge's channels stay, because it uses only those that the DAO has listed.
 */
export function trusted(file: NetworkFile, chains: ConnectedChain[], came: string[]): ConnectedChain[] {
  const known = [...came, ...(file.mars.channels ?? [])];
  const isKnown = ({ here }: Channel) => here.port !== TRANSFER_PORT || known.includes(here.channel);
  return chains.flatMap((chain) => {
    const others = file.network_type === "devnet" ? chain.channels.filter((each) => !isKnown(each)) : [];
    const channels = [...chain.channels.filter(isKnown), ...others];
    return channels.length > 0 ? { ...chain, channels } : [];
  });
}
