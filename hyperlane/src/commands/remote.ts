// The other chain of a route, as the commands use it.

import { fetchEncodedAccount } from "@solana/kit";
import type { Mars } from "mars-sdk";
import { EvmToken, parseRemoteAddress, type RemoteRoute } from "mars-sdk/hyperlane";
import { formatEther, type PublicClient } from "viem";
import type { End } from "../deliver.ts";
import { Failure } from "../errors.ts";
import * as evm from "../evm.ts";
import { EvmEnd } from "../evm-end.ts";
import { addressOf } from "../hex.ts";
import type { Keys } from "../keys.ts";
import { fromWord, TOKEN_2022_PROGRAM } from "../solana/addresses.ts";
import { SolanaEnd } from "../solana/end.ts";
import { showSol } from "../solana/rpc.ts";
import type { SolanaToken } from "../solana/token.ts";
import * as solana from "../solana/transact.ts";

type Burn = {
  from: string;
  /** Returns the transaction's hash. If `approve` throws, nothing is signed. */
  send(approve: (fees: string) => Promise<void>, onSigned: (hash: string) => void): Promise<string>;
};

export interface RemoteChain {
  readonly route: RemoteRoute;
  balance(address: string): Promise<bigint>;
  supply(): Promise<bigint>;
  end(keys: Keys, announce?: string): End;
  /** Fails unless Mars could pay the return. */
  prepareReturn(keys: Keys, recipient: string, amount: bigint): Promise<Burn>;
}

export function onEvm(client: PublicClient, mars: Mars, route: RemoteRoute): RemoteChain {
  const token = new EvmToken(client, mars.network, route);
  const parse = (text: string) => addressOf(parseRemoteAddress(text, 20));
  return {
    route,
    balance: (address) => token.balance(address),
    supply: () => token.supply(),
    end: (keys, announce) =>
      new EvmEnd(mars.network, route, {
        client,
        account: keys.evm(),
        announce: announce ? parse(announce) : undefined,
      }),
    async prepareReturn(keys, recipient, amount) {
      const from = keys.evm().address;
      const call = evm.callOf(
        await token.prepareReturn(mars, { from, recipient, amount }, { allowZero: true }),
      );
      return {
        from,
        async send(approve, onSigned) {
          const onPlanned = (maxFee: bigint) =>
            approve(
              `${formatEther(call.value)} for Hyperlane and up to ${formatEther(maxFee)} for gas, in that chain's coin`,
            );
          return (await evm.transact(client, keys.evm(), call, { onPlanned, onSigned })).transactionHash;
        },
      };
    },
  };
}

export function onSolana(token: SolanaToken): RemoteChain {
  const parse = (text: string) => fromWord(parseRemoteAddress(text, 32));
  return {
    route: token.route,
    async balance(address) {
      const account = await fetchEncodedAccount(token.rpc, parse(address));
      if (account.exists && account.programAddress === TOKEN_2022_PROGRAM)
        throw new Failure(
          "input",
          `${account.address} is a mint or a token account. Pass a wallet's address.`,
        );
      return token.balance(account.address);
    },
    supply: () => token.supply(),
    end: (keys, announce) =>
      new SolanaEnd(token, { payer: keys.solana, announce: announce ? parse(announce) : undefined }),
    async prepareReturn(keys, recipient, amount) {
      const holder = keys.solana();
      const burn = await token.prepareReturn(holder, recipient, amount);
      return {
        from: holder.address,
        send(approve, onSigned) {
          const onPlanned = (cost: bigint) => approve(`about ${showSol(cost)}, including the message's rent`);
          return solana.transact(token.rpc, holder, burn, { onPlanned, onSigned });
        },
      };
    },
  };
}
