// Wallets of EVM chains. The app reads these chains only through the wallet, so it needs no node of theirs.

import type { EvmProvider, EvmTransaction } from "mars-sdk/hyperlane";

type Listen = (event: "accountsChanged" | "chainChanged", changed: () => void) => void;

/** A wallet as it announces itself under EIP-6963. */
export type EvmWallet = {
  info: { name: string; rdns: string };
  provider: EvmProvider & { on: Listen; removeListener: Listen };
};

/** `account` is in lowercase. There is none while the wallet is locked or not connected. */
export type Selection = { account: string | undefined; chainId: number };

/** The wallet is no longer on the chain or account that the page shows. It was asked nothing. */
export class Switched extends Error {
  readonly what: "chain" | "account";

  constructor(what: "chain" | "account") {
    super(`The wallet has switched to another ${what}.`);
    this.what = what;
  }
}

/** Error codes of EIP-1193, and of `wallet_switchEthereumChain`. */
export const DECLINED = 4001;
export const UNKNOWN_CHAIN = 4902;
export const codeOf = (error: unknown): unknown => (error as { code?: unknown } | undefined)?.code;

export const ask = <T>(provider: EvmProvider, method: string, ...params: unknown[]): Promise<T> =>
  provider.request({ method, params }) as Promise<T>;

const quantity = (number: number): string => `0x${number.toString(16)}`;
const chainIdOf = async (provider: EvmProvider): Promise<number> =>
  Number(await ask(provider, "eth_chainId"));

/** Reports each wallet of this browser, also one that loads late, until the result is called. */
export function discoverWallets(found: (wallet: EvmWallet) => void): () => void {
  const announced = (event: Event) => {
    const { info, provider } = (event as CustomEvent<Partial<EvmWallet> | null>).detail ?? {};
    if (info && provider) found({ info, provider });
  };
  addEventListener("eip6963:announceProvider", announced);
  dispatchEvent(new Event("eip6963:requestProvider"));
  return () => removeEventListener("eip6963:announceProvider", announced);
}

export async function selectionOf(provider: EvmProvider): Promise<Selection> {
  const [[account], chainId] = await Promise.all([
    ask<string[]>(provider, "eth_accounts"),
    chainIdOf(provider),
  ]);
  return { account: account?.toLowerCase(), chainId };
}

export const switchChain = (provider: EvmProvider, chainId: number): Promise<unknown> =>
  ask(provider, "wallet_switchEthereumChain", { chainId: quantity(chainId) });

/** Reads one chain only. The user can switch the wallet between any two requests. */
export const readerOf = (provider: EvmProvider, chainId: number): EvmProvider => ({
  async request(call) {
    const check = async () => {
      if ((await chainIdOf(provider)) !== chainId) throw new Switched("chain");
    };
    await check();
    return provider.request(call).finally(check);
  },
});

/** Returns the transaction's hash. Wallets also compare the `chainId` in it with their own. */
export async function sendTransaction(
  provider: EvmProvider,
  chainId: number,
  transaction: EvmTransaction,
): Promise<string> {
  const selected = await selectionOf(provider);
  if (selected.chainId !== chainId) throw new Switched("chain");
  if (selected.account !== transaction.from) throw new Switched("account");
  return ask(provider, "eth_sendTransaction", { ...transaction, chainId: quantity(chainId) });
}
