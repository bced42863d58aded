import { EvmToken, type RemoteRoute } from "mars-sdk/hyperlane";
import { useEffect, useState } from "preact/compat";
import type { EvmChain } from "../../hyperlane/trace";
import {
  ask,
  discoverWallets,
  type EvmWallet,
  readerOf,
  type Selection,
  selectionOf,
} from "../../hyperlane/wallet";
import { useApp } from "../../state/hooks";
import { deviceStore } from "../../state/storage";
import { useStored } from "../../state/use-stored";

/** How often the EVM chain is read, in milliseconds. */
export const EVERY = 4_000;

export type Evm = {
  wallets: EvmWallet[];
  /** The one that the user chose. No other is asked anything. */
  wallet: EvmWallet | undefined;
  account: string | undefined;
  /** Set while the wallet is on the route's chain, whose ID must be the route's domain. */
  chain: EvmChain | undefined;
  connect(wallet: EvmWallet): Promise<void>;
  disconnect(): void;
};

/** The browser's EVM wallets, and a route's chain as the chosen one sees it. */
export function useEvm(route: RemoteRoute): Evm {
  const { network } = useApp();
  const [wallets, setWallets] = useState<EvmWallet[]>([]);
  const [chosen, choose] = useStored<string>(deviceStore, "evm-wallet", (rdns) => typeof rdns === "string");
  const [selection, select] = useState<Selection>();
  const wallet = wallets.find(({ info }) => info.rdns === chosen);
  useEffect(
    () =>
      discoverWallets((found) =>
        setWallets((all) => (all.some(({ info }) => info.rdns === found.info.rdns) ? all : [...all, found])),
      ),
    [],
  );
  useEffect(() => {
    if (wallet === undefined) return;
    const { provider } = wallet;
    const events = ["accountsChanged", "chainChanged"] as const;
    let newest = 0;
    const read = async () => {
      const turn = ++newest;
      // A wallet that fails counts as not connected. Connecting it again shows why.
      const found = await selectionOf(provider).catch(() => undefined);
      if (turn === newest) select(found);
    };
    for (const event of events) provider.on(event, read);
    void read();
    return () => {
      newest++;
      select(undefined);
      for (const event of events) provider.removeListener(event, read);
    };
  }, [wallet]);
  const reader = wallet && selection?.chainId === route.domain && readerOf(wallet.provider, route.domain);
  return {
    wallets,
    wallet,
    account: selection?.account,
    chain: reader ? { reader, token: new EvmToken(reader, network, route) } : undefined,
    async connect({ info, provider }) {
      await ask(provider, "eth_requestAccounts");
      select(await selectionOf(provider));
      choose(info.rdns);
    },
    disconnect: () => choose(undefined),
  };
}
