// A scripted Keplr for tests, with the published test keys. `window.script` controls what it does.

import { Secp256k1HdWallet } from "@cosmjs/amino";
import { stringToPath } from "@cosmjs/crypto";
import { DirectSecp256k1HdWallet } from "@cosmjs/proto-signing";

import published from "../../packages/marsd/assets/accounts?raw";
import type { Keplr } from "../src/wallet/keplr";

export type Script = {
  /** A test account. Any other name is a key without funds. */
  account: string;
  /** The call that it declines. */
  reject: "" | "suggest" | "enable" | "token" | "sign";
  locked: boolean;
  /** Its user is still reading the transaction. */
  reading?: boolean;
  /** Signs amino JSON, like hardware wallets. */
  ledger: boolean;
  /** Milliseconds that each call takes. */
  slow: number;
  /** A fee in umars that it uses instead of the one in the request; for hardware wallets only. */
  fee: string;
};

type ChainInfo = { chainId: string; bech32Config: { bech32PrefixAccAddr: string } };

declare global {
  interface Window {
    script: Partial<Script> | undefined;
  }
}

const lines = published.split("\n").map((line) => line.trim().split(/\s+/));
const words =
  lines
    .find(([head]) => head === "mnemonic")
    ?.slice(1)
    .join(" ") ?? "";
const script = (): Script => {
  const usual = { account: "minter", reject: "", locked: false, ledger: false, slow: 0, fee: "" } as const;
  return { ...usual, ...window.script };
};

/** The prefix of addresses on each chain that was suggested. */
const chains = new Map<string, string>();

const options = (chain: string) => {
  const index = lines.find(([, name]) => name === script().account)?.[0] ?? 1_000;
  return { prefix: chains.get(chain) ?? "mars", hdPaths: [stringToPath(`m/44'/118'/0'/0/${index}`)] };
};

/** Delays or refuses a call as the script says. */
async function gate(call: Script["reject"]): Promise<void> {
  await new Promise((resolve) => setTimeout(resolve, script().slow));
  while (call === "sign" && script().reading) await new Promise((resolve) => setTimeout(resolve, 50));
  const { locked, reject } = script();
  if (locked) throw new Error("Key store locked");
  if (reject === call) throw new Error("Request rejected");
}

const wallet: Keplr = {
  async experimentalSuggestChain(info) {
    await gate("suggest");
    const { chainId, bech32Config } = info as ChainInfo;
    chains.set(chainId, bech32Config.bech32PrefixAccAddr);
  },
  async enable(chain) {
    await gate("enable");
    if (!chains.has(chain)) throw new Error(`There is no chain info for ${chain}`);
  },
  async getKey(chain) {
    const [account] = await (await DirectSecp256k1HdWallet.fromMnemonic(words, options(chain))).getAccounts();
    return { name: script().account, bech32Address: account?.address ?? "", isNanoLedger: script().ledger };
  },
  async suggestToken() {
    await gate("token");
  },
  async getOfflineSignerAuto(chain) {
    if (script().ledger) {
      const signer = await Secp256k1HdWallet.fromMnemonic(words, options(chain));
      return {
        getAccounts: () => signer.getAccounts(),
        async signAmino(address, document) {
          await gate("sign");
          // A wallet may change the fee, and returns the document that it signed.
          const { fee } = script();
          const changed = { ...document.fee, amount: [{ denom: "umars", amount: fee }] };
          return signer.signAmino(address, fee === "" ? document : { ...document, fee: changed });
        },
      };
    }
    const signer = await DirectSecp256k1HdWallet.fromMnemonic(words, options(chain));
    return {
      getAccounts: () => signer.getAccounts(),
      async signDirect(address, document) {
        await gate("sign");
        return signer.signDirect(address, document);
      },
    };
  },
};

window.keplr = wallet;
