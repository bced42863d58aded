// What Keplr's windows compute, with its own stores and the classes behind its signing screen.

import "./loopback";

import { MemoryKVStore, unescapeHTML } from "@keplr-wallet/common";
import type { SignDocWrapper } from "@keplr-wallet/cosmos";
import * as hooks from "@keplr-wallet/hooks";
import { ChainStore, CosmosQueries, QueriesStore } from "@keplr-wallet/stores";
import type { ChainInfo, KeplrSignOptions } from "@keplr-wallet/types";
import { CoinPretty } from "@keplr-wallet/unit";
import { when } from "mobx";
import { WAIT_LIMIT } from "../limits";

function storesOf(info: ChainInfo) {
  const chains = new ChainStore([info]);
  const queries = new QueriesStore<[CosmosQueries]>(
    new MemoryKVStore("queries"),
    chains,
    {},
    CosmosQueries.use(),
  );
  return { chain: chains.getModularChain(info.chainId), queries };
}

/** The balance on Keplr's first screen, in base units. */
export async function shownBalance(info: ChainInfo, address: string, denom: string): Promise<bigint> {
  const { chain, queries } = storesOf(info);
  const balances = queries.get(info.chainId).queryBalances.getQueryBech32Address(address);
  const query = balances.getBalance(chain.forceFindCurrency(denom));
  if (query === undefined) throw new Error(`Keplr does not list ${denom}`);
  await query.waitFreshResponse();
  return BigInt(query.balance.toCoin().amount);
}

/** The document that Approve would sign. Throws if that button is disabled. */
export async function approve(
  info: ChainInfo,
  signer: string,
  asked: SignDocWrapper,
  options: KeplrSignOptions,
): Promise<SignDocWrapper> {
  const { chainId } = info;
  const { chain, queries } = storesOf(info);
  // The published hooks are older than the stores, and expect a chain in this shape.
  const chains = {
    getChain: () => ({
      ...info,
      findCurrency: chain.findCurrency.bind(chain),
      forceFindCurrency: chain.forceFindCurrency.bind(chain),
      hasFeature: chain.hasFeature.bind(chain),
    }),
  } as never;
  const sender = new hooks.SenderConfig(chains, chainId, signer);
  const gas = new hooks.GasConfig(chains, chainId, asked.gas);
  const amount = new hooks.SignDocAmountConfig(chains, chainId, sender);
  const fee = new hooks.FeeConfig(chains, queries as never, chainId, sender, amount, gas);
  const memo = new hooks.MemoConfig(chains, chainId);
  const helper = new hooks.SignDocHelper(fee, memo);
  helper.setSignDocWrapper(asked);
  amount.setSignDocHelper(helper);
  memo.setValue(unescapeHTML(asked.memo));
  if (!options.preferNoSetFee) throw new Error("Keplr would replace the fee that the app showed");
  fee.setFee(asked.fees.map((coin) => new CoinPretty(chain.forceFindCurrency(coin.denom), coin.amount)));
  for (const each of [amount, fee]) each.setDisableBalanceCheck(options.disableBalanceCheck === true);
  await when(() => !fee.uiProperties.loadingState, { timeout: WAIT_LIMIT });
  const { error } = fee.uiProperties;
  if (error || !helper.signDocWrapper) throw new Error(`Approve is disabled: ${error?.message}`);
  return helper.signDocWrapper;
}
