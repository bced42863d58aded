// Reads what really happened: from the node itself, and without marsd.

import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { join } from "node:path";

import { CosmWasmClient } from "@cosmjs/cosmwasm";
import { type CometClient, connectComet } from "@cosmjs/tendermint-rpc";
import {
  QuerySmartContractStateRequest,
  QuerySmartContractStateResponse,
} from "cosmjs-types/cosmwasm/wasm/v1/query";

import { BTC, USDC } from "./engines.ts";
import { home, until } from "./programs.ts";

export interface NetworkFile {
  mars: { contracts: Record<string, { address: string; checksum: string }>; coins?: Record<string, string> };
}

export const network = (): NetworkFile =>
  JSON.parse(readFileSync(join(home, "network.json"), "utf8")) as NetworkFile;
export const contract = (name: string): string =>
  network().mars.contracts[name]?.address ?? assert.fail(`no contract ${name}`);

export class Observer {
  readonly client: CosmWasmClient;
  readonly #comet: CometClient;

  private constructor(client: CosmWasmClient, comet: CometClient) {
    this.client = client;
    this.#comet = comet;
  }

  static async connect(rpc: string): Promise<Observer> {
    return new Observer(await CosmWasmClient.connect(rpc), await connectComet(rpc));
  }

  /** The last block that was executed. */
  async height(): Promise<number> {
    return (await this.#comet.abciInfo()).lastBlockHeight ?? 0;
  }

  async blocks(count: number): Promise<void> {
    const target = (await this.height()) + count;
    await until(`block ${target}`, async () => (await this.height()) >= target);
  }

  /** How many transactions an account has paid for. */
  async sent(account: string): Promise<number> {
    return (await this.client.getSequence(account)).sequence;
  }

  async coins(account: string, denom: string): Promise<bigint> {
    return BigInt((await this.client.getBalance(account, denom)).amount);
  }

  async ask<T>(name: string, query: object, height = 0): Promise<T> {
    const data = QuerySmartContractStateRequest.encode({
      address: contract(name),
      queryData: Buffer.from(JSON.stringify(query)),
    }).finish();
    const { code, log, value } = await this.#comet.abciQuery({
      path: "/cosmwasm.wasm.v1.Query/SmartContractState",
      data,
      height,
    });
    assert(!code, log);
    return JSON.parse(Buffer.from(QuerySmartContractStateResponse.decode(value).data).toString()) as T;
  }

  /** The oracle's prices of BTC, USDC and XMS, with NaN for one that is missing. */
  async prices(height = 0): Promise<number[]> {
    const assets = [{ native: BTC }, { native: USDC }, { cw20: contract("xms") }];
    const { prices } = await this.ask<{ prices: { price?: { median: string } | null }[] }>(
      "oracle",
      { prices: { assets } },
      height,
    );
    return prices.map(({ price }) => Number(price?.median));
  }

  /** The price of USDM in its pool. */
  async poolPrice(): Promise<number> {
    const { prices } = await this.ask<{ prices: { low: string }[] }>("swap", { pool: { pool: 2 } });
    return Number(prices[0]?.low);
  }

  /** Looks at every block from now on. The returned function stops that, and tells which blocks lacked a price. */
  async watchPrices(): Promise<() => Promise<{ blocks: number; gaps: number[] }>> {
    const [first, gaps] = [await this.height(), [] as number[]];
    let last = Infinity;
    const watching = (async () => {
      for (let height = first; height <= last; height++) {
        await until(`block ${height}`, async () => (await this.height()) >= height);
        if ((await this.prices(height)).some(Number.isNaN)) gaps.push(height);
      }
    })();
    watching.catch(() => {}); // It is thrown below.
    return async () => {
      last = await this.height();
      await watching;
      return { blocks: last - first + 1, gaps };
    };
  }
}
