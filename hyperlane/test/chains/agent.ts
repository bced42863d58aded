// Makes the requests of Hyperlane's agents 2.3.0 to a CosmWasm chain, as their source describes them. None of
// mars-sdk's signing is used, because its margins for gas would hide a wrong setting.

import assert from "node:assert/strict";
import { connect } from "node:http2";
import { buffer } from "node:stream/consumers";
import {
  DirectSecp256k1HdWallet,
  encodePubkey,
  makeAuthInfoBytes,
  makeCosmoshubPath,
  makeSignDoc,
} from "@cosmjs/proto-signing";
import { BaseAccount } from "cosmjs-types/cosmos/auth/v1beta1/auth";
import { QueryClientImpl as Auth } from "cosmjs-types/cosmos/auth/v1beta1/query";
import { ServiceClientImpl as Transactions } from "cosmjs-types/cosmos/tx/v1beta1/service";
import { TxBody, TxRaw } from "cosmjs-types/cosmos/tx/v1beta1/tx";
import { QueryClientImpl as Wasm } from "cosmjs-types/cosmwasm/wasm/v1/query";
import { MsgExecuteContract } from "cosmjs-types/cosmwasm/wasm/v1/tx";
import { fillTemplate, testAccount } from "../../src/dev/checkout.ts";
import type { LocalMars } from "../../src/dev/local-mars.ts";

const DEFAULT_GAS_MULTIPLIER = 1.35;
const GRPC_HEADER_BYTES = 5;

type Event = { type: string; attributes: { key: string; value: string }[] };

const base64 = (bytes: Uint8Array) => Buffer.from(bytes).toString("base64");

export class Agent {
  readonly contract: string;
  /** The chain's entry in deploy/hyperlane/mars.json. */
  readonly settings;

  constructor({ client, domain, contract }: LocalMars, grpc: string) {
    const filled = fillTemplate("mars.json", {
      MARS_CHAIN_ID: client.network.file.chain_id,
      MARS_DOMAIN: domain,
      MARS_CONTRACT: contract,
      MARS_HEIGHT: 1,
      MARS_RPC: client.rpc.address,
      MARS_REST: "",
      MARS_GRPC: grpc,
    });
    this.settings = JSON.parse(filled).chains.mars;
    this.contract = client.network.address("hyperlane");
  }

  async rpc(method: string, params: object) {
    const body = JSON.stringify({ jsonrpc: "2.0", id: 1, method, params });
    const response = await fetch(this.settings.rpcUrls[0].http, { method: "POST", body });
    const { result, error } = JSON.parse(await response.text());
    return result ?? assert.fail(`${method}: ${JSON.stringify(error)}`);
  }

  /** A transport for the clients of cosmjs-types. Height 0 is the latest. */
  grpc(height = 0) {
    const request = async (service: string, method: string, data: Uint8Array) => {
      const session = connect(this.settings.grpcUrls[0].http);
      const stream = session.request({
        ":method": "POST",
        ":path": `/${service}/${method}`,
        "content-type": "application/grpc",
        "x-cosmos-block-height": `${height}`,
      });
      const headers: Record<string, string> = {};
      for (const part of ["response", "trailers"]) stream.on(part, (more) => Object.assign(headers, more));
      const frame = Buffer.concat([Buffer.alloc(GRPC_HEADER_BYTES), data]);
      frame.writeUInt32BE(data.length, 1);
      const response = await buffer(stream.end(frame)).finally(() => session.close());
      assert.equal(headers["grpc-status"], "0", `${method}: ${headers["grpc-message"]}`);
      return response.subarray(GRPC_HEADER_BYTES);
    };
    return { request };
  }

  async query(query: object, height?: number) {
    const request = { address: this.contract, queryData: Buffer.from(JSON.stringify(query)) };
    const { data } = await new Wasm(this.grpc(height)).SmartContractState(request);
    return JSON.parse(Buffer.from(data).toString());
  }

  /** The attributes of the contract's only event of this type in a block. */
  async event(type: string, height: number) {
    const { txs_results } = await this.rpc("block_results", { height: `${height}` });
    const [found, ...others] = (txs_results as { events: Event[] }[])
      .flatMap(({ events }) => events.filter((event) => event.type === `wasm-${type}`))
      .map(({ attributes }) => Object.fromEntries(attributes.map(({ key, value }) => [key, value])));
    assert(found?._contract_address === this.contract && others.length === 0, `${type} in block ${height}`);
    return found;
  }

  /** Simulates without gas, fee or signature, and then waits in `broadcast_tx_commit`. */
  async execute(key: string, msg: object) {
    const { bech32Prefix: prefix, chainId, gasPrice, gasMultiplier = DEFAULT_GAS_MULTIPLIER } = this.settings;
    const { mnemonic, index } = testAccount(key);
    const wallet = await DirectSecp256k1HdWallet.fromMnemonic(mnemonic, {
      prefix,
      hdPaths: [makeCosmoshubPath(index)],
    });
    const { address, pubkey } = (await wallet.getAccounts())[0] ?? assert.fail();
    const { account } = await new Auth(this.abci).Account({ address });
    const { sequence, accountNumber } = BaseAccount.decode(account?.value ?? assert.fail());

    const call = {
      sender: address,
      contract: this.contract,
      msg: Buffer.from(JSON.stringify(msg)),
      funds: [],
    };
    const body = TxBody.fromPartial({
      messages: [{ typeUrl: MsgExecuteContract.typeUrl, value: MsgExecuteContract.encode(call).finish() }],
      timeoutHeight: BigInt((await this.rpc("block", {})).block.header.height) + 100n,
    });
    const bodyBytes = TxBody.encode(body).finish();
    const signer = {
      pubkey: encodePubkey({ type: "tendermint/PubKeySecp256k1", value: base64(pubkey) }),
      sequence,
    };
    const authInfo = (gas: number) => {
      const fee = { denom: gasPrice.denom, amount: `${Math.ceil(gas * Number(gasPrice.amount))}` };
      return makeAuthInfoBytes([signer], [fee], gas, undefined, undefined);
    };
    const encode = (gas: number, signature: Uint8Array) =>
      TxRaw.encode({ bodyBytes, authInfoBytes: authInfo(gas), signatures: [signature] }).finish();

    const { gasInfo } = await new Transactions(this.abci).Simulate({ txBytes: encode(0, new Uint8Array()) });
    const simulated = Number(gasInfo?.gasUsed);
    const gas = Math.floor(simulated * gasMultiplier);
    const { signature } = await wallet.signDirect(
      address,
      makeSignDoc(bodyBytes, authInfo(gas), chainId, accountNumber),
    );
    const tx = base64(encode(gas, Buffer.from(signature.signature, "base64")));
    const { check_tx, tx_result, height } = await this.rpc("broadcast_tx_commit", { tx });
    assert.deepEqual([check_tx.code, tx_result.code], [0, 0], check_tx.log + tx_result.log);
    return { height: Number(height), simulated, used: Number(tx_result.gas_used) };
  }

  private readonly abci = {
    request: async (service: string, method: string, data: Uint8Array) => {
      const params = { path: `/${service}/${method}`, data: Buffer.from(data).toString("hex"), prove: false };
      const { response } = await this.rpc("abci_query", params);
      assert.equal(response.code, 0, response.log);
      return Buffer.from(response.value, "base64");
    },
  };
}
