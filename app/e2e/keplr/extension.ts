// Keplr without its windows. The key ring, permissions, validation, signing and provider are its published code. Ours
// are the wiring between them, a user who approves whatever can be approved, and a key in place of a Ledger.
//
// The packages come from different releases of Keplr, which `overrides` in package.json reconciles; those of the
// signing screen are the oldest.

import "./loopback";

import * as background from "@keplr-wallet/background";
import { MemoryKVStore } from "@keplr-wallet/common";
import { SignDocWrapper, serializeSignDoc } from "@keplr-wallet/cosmos";
import { Hash, Mnemonic, PrivKeySecp256k1 } from "@keplr-wallet/crypto";
import { Keplr } from "@keplr-wallet/provider";
import { JSONUint8Array, type MessageRequester, Router } from "@keplr-wallet/router";
import type { ChainInfo, KeplrSignOptions, StdSignDoc } from "@keplr-wallet/types";
import type { Page } from "playwright-core";
import { approve, shownBalance } from "./screens";

const EXTENSION = "http://127.0.0.1/extension";
/** The largest document that a Ledger's Cosmos app signs, in bytes. */
const LEDGER_LIMIT = 16_384;
const nothing = async (): Promise<never> => undefined as never;

// These would call Keplr's servers, for its chain registry and for analytics.
Object.assign(background.ChainsService.prototype, { tryUpdateChainInfoFromRepo: nothing });
Object.assign(background.TokenCW20Service.prototype, { refreshTokenInfo: nothing });
Object.assign(background.KeyRingCosmosService.prototype, { trackError: nothing });

class InProcess extends Router {
  protected attachHandler(): void {}
  protected detachHandler(): void {}

  from(url: string): MessageRequester {
    return {
      sendMessage: async (port, message) => {
        Object.assign(message, { origin: new URL(url).origin });
        const sent = { port, type: message.type(), msg: JSONUint8Array.wrap(message) };
        return JSONUint8Array.unwrap(await this.handleMessage(sent, { url, id: undefined, tab: undefined }));
      },
    };
  }
}

type SignRequest = { chainId: string; signer: string; signOptions: KeplrSignOptions } & (
  | { mode: "amino"; signDoc: StdSignDoc }
  | { mode: "direct"; signDocBytes: Uint8Array }
);
type Interaction = { id: string } & (
  | { type: "suggest-chain-info"; data: { chainInfo: ChainInfo } }
  | { type: "request-sign-cosmos"; data: SignRequest }
  | { type: "permission" }
);

export type Extension = {
  provider: Keplr;
  /** One entry for each approval, such as "mars-1 direct". */
  signatures: string[];
  /** What Keplr has announced on the desktop. */
  notifications: string[];
  /** The balance that Keplr shows, in base units. */
  shows(chainId: string, denom: string): Promise<bigint>;
  /** Gives a page this wallet as `window.keplr`, and makes the app connect to it. */
  install(page: Page): Promise<void>;
};

export async function openKeplr(mnemonic: string, { index = 0, ledger = false } = {}): Promise<Extension> {
  const device = new PrivKeySecp256k1(
    Mnemonic.generateWalletFromMnemonic(mnemonic, `m/44'/118'/0'/0/${index}`),
  );
  const signatures: string[] = [];
  const notifications: string[] = [];
  const create = ({ title, message }: { title: string; message: string }) =>
    notifications.push(`${title}: ${message}`);
  const router: InProcess = new InProcess((sender) => ({
    sender,
    isInternalMsg: sender.url === EXTENSION,
    requestInteraction(_, message) {
      void answer((message as unknown as { data: Interaction }).data);
      return nothing();
    },
  }));

  let chains: background.ChainsService;
  // biome-ignore format: no built-in chains, privileged origins, chain registry or update loop
  const { initFn, keyRingService, phishingListService } = background.init(
    router, (prefix) => new MemoryKVStore(prefix), { sendMessage: nothing }, undefined, [], [], [], [], {}, [],
    { organizationName: "", repoName: "", branchName: "", alternativeURL: "none:" }, { create }, nothing, "",
    { commonCrypto: { scrypt: nothing }, getDisabledChainIdentifiers: async () => [] },
    { platform: "test", mobileOS: "" }, true, "", (service) => { chains = service; },
  );
  phishingListService.init = nothing;
  await router.listen("background", initFn);
  const path = { account: 0, change: 0, addressIndex: index };
  await (ledger
    ? keyRingService.createLedgerKeyRing(device.getPubKey().toBytes(), "Cosmos", path, "ledger", "password")
    : keyRingService.createMnemonicKeyRing(mnemonic, path, "keplr", "password"));

  async function sign(request: SignRequest): Promise<object> {
    const { chainId, signer, signOptions, mode } = request;
    const asked =
      mode === "amino"
        ? SignDocWrapper.fromAminoSignDoc(request.signDoc)
        : SignDocWrapper.fromDirectSignDocBytes(request.signDocBytes);
    const approved = await approve(chains.getChainInfoOrThrow(chainId), signer, asked, signOptions);
    signatures.push(`${chainId} ${mode}`);
    if (mode === "direct") return { newSignDocBytes: approved.protoSignDoc.toBytes() };
    const bytes = serializeSignDoc(approved.aminoSignDoc);
    if (bytes.length > LEDGER_LIMIT) throw new Error(`A Ledger cannot sign ${bytes.length} bytes`);
    const { r, s } = device.signDigest32(Hash.sha256(bytes));
    return { newSignDoc: approved.aminoSignDoc, signature: Uint8Array.of(...r, ...s) };
  }

  /** What cannot be approved fails the run, as an unhandled rejection. */
  async function answer(asked: Interaction): Promise<void> {
    const { sendMessage } = router.from(EXTENSION);
    try {
      const result =
        asked.type === "request-sign-cosmos"
          ? await sign(asked.data)
          : asked.type === "suggest-chain-info"
            ? asked.data.chainInfo
            : {};
      await sendMessage("background", new background.ApproveInteractionMsg(asked.id, result));
    } catch (error) {
      await sendMessage("background", new background.RejectInteractionMsg(asked.id));
      throw error;
    }
  }

  const provider = new Keplr("0.13.41", "core", router.from("http://127.0.0.1/app"));
  return {
    provider,
    signatures,
    notifications,
    shows: async (chainId, denom) =>
      shownBalance(
        chains.getChainInfoOrThrow(chainId),
        (await provider.getKey(chainId)).bech32Address,
        denom,
      ),
    install: (page) => install(page, provider),
  };
}

type Bridge = (method: string, all: unknown[], signerOf?: [string, KeplrSignOptions]) => Promise<unknown>;

/** Passes the page's calls to the provider, or to the signer that the provider makes. */
async function install(page: Page, provider: Keplr): Promise<void> {
  const bridge: Bridge = async (method, all, signerOf) => {
    const target = signerOf ? await provider.getOfflineSignerAuto(...signerOf) : provider;
    return method === "has" ? String(all[0]) in target : Reflect.get(target, method).apply(target, all);
  };
  await page.exposeFunction("askKeplr", bridge);
  await page.addInitScript(() => {
    const ask: Bridge = Reflect.get(window, "askKeplr");
    const methods = (names: string[], signerOf?: Parameters<Bridge>[2]) =>
      Object.fromEntries(names.map((name) => [name, (...all: unknown[]) => ask(name, all, signerOf)]));
    const getOfflineSignerAuto = async (...signerOf: [string, KeplrSignOptions]) =>
      methods(
        ["getAccounts", (await ask("has", ["signDirect"], signerOf)) ? "signDirect" : "signAmino"],
        signerOf,
      );
    Object.assign(window, {
      keplr: { ...methods(["experimentalSuggestChain", "enable", "getKey"]), getOfflineSignerAuto },
    });
    localStorage.setItem("mars.wallet", "Keplr");
  });
}
