import type { AssetAmount, Event, Network } from "mars-sdk";
import { attributesOf } from "mars-sdk";
import { movesOf, netOf } from "./moves";

export type Recipient = {
  address: string;
  /** The listed assets that it received. Undefined on another chain, where anybody can imitate an address of this one. */
  got?: AssetAmount[];
};

export type Parties = {
  sender: string | undefined;
  /** Whom an invoice paid, then everybody who received something, other than the sender and the protocol's contracts. */
  recipients: Recipient[];
  /** The numbers of the shops that were paid, or that refunded. */
  shops: number[];
  fee: AssetAmount[];
};

/** Who sent a transaction, whom it paid, and its network fee. */
export function partiesOf(network: Network, events: Event[]): Parties {
  const all = (type: string) => events.filter((event) => event.type === type).map(attributesOf);
  const { fee = "", acc_seq }: Record<string, string> = Object.assign({}, ...all("tx"));
  const sender = acc_seq?.split("/")[0];
  // Any contract can emit events that look like those of a token or the bridge.
  const ours = ({ _contract_address: cw20 = "" }: Record<string, string>) =>
    network.contractAt(cw20) ?? network.knownAsset({ cw20 });
  const remote = [...all("ibc_transfer"), ...all("wasm-mars_bridge_out").filter(ours)].flatMap(
    ({ receiver }) => receiver ?? [],
  );
  const here = [
    // The payment of the fee belongs to no message.
    ...all("transfer").flatMap(({ recipient, msg_index }) => (msg_index && recipient) || []),
    ...all("wasm")
      .filter(ours)
      .flatMap(({ to }) => to ?? []),
  ];
  // Coins are minted and burned in the account of a module.
  const modules = [...all("coinbase"), ...all("burn")].map(({ minter, burner }) => minter ?? burner);
  const others = here.filter(
    (each) => each !== sender && !modules.includes(each) && !network.contractAt(each),
  );
  const payments = [...all("wasm-mars_payment"), ...all("wasm-mars_refund")].filter(
    (each) => ours(each) === "payments",
  );
  const payouts = payments.flatMap(({ payout }) => payout ?? []);
  const moves = events.flatMap((event) => movesOf(network, event)).filter(({ from, to }) => from !== to);
  const local = [...new Set([...payouts, ...(remote.length > 0 ? [] : others)])].map((address) => ({
    address,
    // An allowance can take back what was sent. What the sender itself spends does not reduce a payout to it.
    got: netOf(
      moves.filter(({ from, to }) => to === address || (from === address && from !== sender)),
      address,
    ).filter(({ amount }) => amount > 0n),
  }));
  return {
    sender,
    shops: [...new Set(payments.map(({ merchant }) => Number(merchant)))],
    recipients: [...local, ...[...new Set(remote)].map((address) => ({ address }))],
    fee: [...fee.matchAll(/(\d+)([^,]+)/g)].map(([, amount = 0, denom = ""]) => ({
      asset: network.assetOfCoin(denom),
      amount: BigInt(amount),
    })),
  };
}
