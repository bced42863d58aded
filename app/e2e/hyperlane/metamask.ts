// Stands in for MetaMask's background and its user. anvil signs, because its accounts are unlocked.

import { join } from "node:path";
import type { Page } from "playwright-core";
import { inject } from "vitest";
import type { Dev } from "./dev";

type Request = { id: number; method: string; params?: unknown[] };

const DECLINED = { code: 4001, message: "User rejected the request." };

export class MetaMask {
  /** What the user does when the wallet asks. */
  user: "confirms" | "declines" | "hesitates" = "confirms";
  /** Every transaction that the page has asked for. */
  readonly asked: Record<string, string>[] = [];
  account: string;
  private chainId: number;
  private connected = false;
  private readonly dev: Dev;
  private page: Page | undefined;

  constructor(dev: Dev, account: string) {
    this.dev = dev;
    this.account = account;
    this.chainId = dev.ethereum.domain;
  }

  /** Takes effect with the page's next load. */
  async install(page: Page): Promise<void> {
    this.page = page;
    await page.exposeFunction("toBackground", async (request: Request) => ({
      jsonrpc: "2.0",
      id: request.id,
      ...(await this.answer(request).then(
        (result) => ({ result }),
        ({ code = -32603, message }) => ({ error: { code, message } }),
      )),
    }));
    await page.addInitScript({ path: join(inject("stage"), "inpage.js") });
  }

  async selectChain(chainId: number): Promise<void> {
    this.chainId = chainId;
    await this.notify("metamask_chainChanged", this.state);
  }

  async selectAccount(account: string): Promise<void> {
    this.account = account;
    await this.notify("metamask_accountsChanged", this.state.accounts);
  }

  private get state() {
    return {
      accounts: this.connected ? [this.account] : [],
      chainId: `0x${this.chainId.toString(16)}`,
      networkVersion: `${this.chainId}`,
      isConnected: true,
    };
  }

  private async notify(method: string, params: unknown): Promise<void> {
    await this.page?.evaluate((message) => window.fromBackground(message), {
      jsonrpc: "2.0",
      method,
      params,
    });
  }

  private async consent(): Promise<void> {
    if (this.user === "declines") throw DECLINED;
    if (this.user === "hesitates") await new Promise(() => {});
  }

  private async answer({ method, params = [] }: Request): Promise<unknown> {
    const first = params[0] as Record<string, string>;
    switch (method) {
      case "metamask_getProviderState":
        return this.state;
      case "eth_chainId":
        return this.state.chainId;
      case "eth_accounts":
        return this.state.accounts;
      case "eth_requestAccounts":
        await this.consent();
        this.connected = true;
        return this.state.accounts;
      case "wallet_switchEthereumChain":
        await this.consent();
        await this.selectChain(Number(first.chainId));
        return null;
      case "eth_sendTransaction":
        this.asked.push(first);
        await this.consent();
        return this.dev.anvil(method, first);
      default:
        return this.dev.anvil(method, ...params);
    }
  }
}
