import type { OfflineSigner } from "@cosmjs/proto-signing";

/** The part of Keplr's interface that the app uses. Cosmostation and the built-in wallets offer the same. */
export type Keplr = {
  experimentalSuggestChain(info: object): Promise<void>;
  enable(chainId: string): Promise<void>;
  getKey(chainId: string): Promise<{ name: string; bech32Address: string; isNanoLedger?: boolean }>;
  getOfflineSignerAuto(
    chainId: string,
    options?: { preferNoSetFee: boolean; disableBalanceCheck: boolean },
  ): Promise<OfflineSigner>;
  suggestToken?(chainId: string, contract: string): Promise<void>;
};

declare global {
  interface Window {
    keplr?: Keplr;
    cosmostation?: { providers?: { keplr?: Keplr } };
  }
}

export type WalletName = "Keplr" | "Cosmostation" | "Passkey" | "Test account";

/** Whether the wallet is part of the app, and so has no window of its own. */
export const isBuiltIn = (name: WalletName): boolean => name === "Passkey" || name === "Test account";

/** How to find each wallet, and its event for a change of account. */
export const EXTENSIONS: { name: WalletName; find: () => Keplr | undefined; changed: string }[] = [
  { name: "Keplr", find: () => window.keplr, changed: "keplr_keystorechange" },
  {
    name: "Cosmostation",
    find: () => window.cosmostation?.providers?.keplr,
    changed: "cosmostation_keystorechange",
  },
];
