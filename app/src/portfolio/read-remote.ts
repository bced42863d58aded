import { type AssetAmount, balance, latestBlock } from "mars-sdk";
import { addressOn, sharesAddresses } from "../actions/addresses";
import { appOf } from "../features/account/other-chains";
import type { Foreign } from "../money/located";
import type { App } from "../state/hooks";
import { isBuiltIn } from "../wallet/keplr";
import type { Account } from "../wallet/link";

/** What an account holds on another chain, or why that is unknown. */
export type RemoteBalances = { first: Foreign; amounts: AssetAmount[]; gap?: "unreachable" | "no address" };

/** For reading only. An extension is never asked, because it would open its window. */
async function addressAt(home: App, { link, network }: App, account: Account): Promise<string | undefined> {
  if (isBuiltIn(account.wallet) && !link.enabled) await link.connect(account.wallet);
  if (!link.enabled && sharesAddresses(home.network.file, network.file))
    return addressOn(network.file.bech32_prefix, account.address);
  return link.wallet.state === "connected" ? link.wallet.account.address : undefined;
}

async function readChain(
  home: App,
  account: Account,
  first: Foreign,
  assets: Foreign[],
): Promise<RemoteBalances> {
  const there = appOf(home, first.chain.file);
  const address = await addressAt(home, there, account);
  if (address === undefined) return { first, amounts: [], gap: "no address" };
  const { live } = there;
  const unreachable: RemoteBalances = { first, amounts: [], gap: "unreachable" };
  try {
    // A node of some other chain would answer with zeros.
    if (live.connection !== "live" && (await latestBlock(live.rpc)).chainId !== live.chainId)
      return unreachable;
    const all = assets.map(async (asset) => ({ asset, amount: await live.query(balance(address, asset)) }));
    return { first, amounts: (await Promise.all(all)).filter(({ amount }) => amount > 0n) };
  } catch {
    return unreachable;
  }
}

/** One entry for each chain of these assets. */
export function readRemote(home: App, account: Account, foreign: Foreign[]): Promise<RemoteBalances[]> {
  return Promise.all(
    foreign.flatMap((first) => {
      const assets = foreign.filter(({ chain }) => chain.file.chain_id === first.chain.file.chain_id);
      return assets[0] === first ? readChain(home, account, first, assets) : [];
    }),
  );
}
