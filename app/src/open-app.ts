import { Network, type NetworkFile } from "mars-sdk";

import { Live } from "./chain/live";
import type { App } from "./state/hooks";
import { WalletLink } from "./wallet/link";
import { Transactions } from "./wallet/transactions";

/** Everything that the components need to read a chain and to send transactions to it. */
export function openApp(file: NetworkFile): App {
  const network = new Network(file);
  const live = new Live(network);
  const link = new WalletLink(network);
  return { network, live, link, transactions: new Transactions(network, live, link) };
}
