// Sentences for a transaction in which the protocol's contracts say nothing of their own.

import { attributesOf, type Event, type Network } from "mars-sdk";
import { listOf, t } from "../i18n";
import type { Formatters } from "./describe";
import { isSignedBy } from "./moves";

const TOKEN_TRANSFERS = ["transfer", "transfer_from", "send", "send_from"];

/** Plain transfers of tokens and coins. Everything else moves tokens too, but says what for. */
export function describeTransfers(
  network: Network,
  events: Event[],
  { who, whom, sum, item }: Formatters,
): string[] {
  const coins = (list = "") =>
    listOf([...list.matchAll(/(\d+)([^,]+)/g)].map(([, amount, denom]) => sum(`native:${denom}`, amount)));
  const say = (from: string | undefined, amount: string, to: string | undefined) =>
    t("{who} sent {amount} to {whom}", { who: who(from), amount, whom: whom(to) });
  const isToken = (cw20 = "") => network.knownAsset({ cw20 }) !== undefined;
  const hasCoin = (cw20 = "") => network.knownAsset({ cw20 })?.coin !== undefined;
  const all = events.map((event) => ({ type: event.type, s: attributesOf(event) }));

  // The payment of the fee belongs to no message. Coins that go to or come from their own token only change their form.
  const isPayment = ({ type, s }: (typeof all)[number]) =>
    type === "transfer" && s.msg_index !== undefined && !hasCoin(s.sender) && !hasCoin(s.recipient);

  // The module's event names a voucher by its path, and in some versions has no amount. The bank's comes with it.
  const abroad = all.filter(({ type }) => type === "ibc_transfer");
  const away = abroad.map(({ s }) => {
    const paid = all.findLast(
      (each) => isPayment(each) && each.s.sender === s.sender && each.s.msg_index === s.msg_index,
    );
    return t("{who} sent {amount} to …{receiver} on another chain", {
      who: who(s.sender),
      amount: coins(paid?.s.amount) || t("coins"),
      receiver: s.receiver?.slice(-5),
    });
  });

  const told = all.flatMap(({ type, s }) => {
    if (abroad.some((each) => each.s.msg_index === s.msg_index)) return [];
    if (isPayment({ type, s })) return say(s.sender, coins(s.amount), s.recipient);
    if (type === "delegate")
      return t("{who} staked {amount} with a validator", { who: who(s.delegator), amount: coins(s.amount) });
    if (type === "unbond")
      return t("{who} unstaked {amount}", { who: who(s.delegator), amount: coins(s.amount) });
    if (type !== "wasm") return [];
    if (s.action === "transfer_nft" && network.contractAt(s._contract_address ?? "") === "membership")
      return say(s.sender, item(s), s.recipient);
    // A third-party contract can claim any transfer, in anybody's name.
    if (!/^\d+$/.test(s.amount ?? "") || !(isToken(s._contract_address) || isSignedBy(events, s.from)))
      return [];
    const amount = sum(`cw20:${s._contract_address}`, s.amount);
    if (s.action === "burn") return t("{who} burned {amount}", { who: who(s.from), amount });
    return TOKEN_TRANSFERS.includes(s.action ?? "") ? say(s.from, amount, s.to) : [];
  });
  if (away.length + told.length > 0) return [...away, ...told];

  return all.flatMap(({ type, s }) => {
    if (!["wasm-mars_to_coins", "wasm-mars_from_coins"].includes(type) || !hasCoin(s._contract_address))
      return [];
    const amount = sum(`cw20:${s._contract_address}`, s.amount);
    if (type === "wasm-mars_from_coins")
      return t("{who} converted {amount} to tokens", { who: who(s.owner), amount });
    return s.recipient === s.owner
      ? t("{who} converted {amount} to coins", { who: who(s.owner), amount })
      : say(s.owner, amount, s.recipient);
  });
}
