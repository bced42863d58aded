// Signs a waiting transaction again at a higher fee. A replacement has the same body and sequence, so the chain
// executes at most one version.

import { decodeTxRaw, type OfflineSigner } from "@cosmjs/proto-signing";

import { feeFor, gasPrices, listedGasPrices, maxBid } from "../fees.js";
import { runQuery } from "../node.js";
import { fromBase64 } from "../wire.js";
import { unpack } from "./encode.js";
import { coinsOf, type Fee } from "./fee.js";
import {
  broadcast,
  type Checked,
  haveSameBody,
  type Included,
  isCrowded,
  isSequenceUsed,
  type Pending,
  track,
} from "./follow.js";
import type { Chain } from "./plan.js";
import type { SendOptions } from "./sender.js";
import { sign } from "./sign.js";
import { accountOf, simulate } from "./simulate.js";

/** A higher fee with which a waiting transaction can get into a full block. */
export type Raise = {
  /** The whole fee, which is paid instead of the earlier one. */
  fee: Fee;
  /** Signs and broadcasts the replacement. If this fails, the earlier version keeps waiting. */
  accept(): Promise<void>;
};

export type BiddingOptions = Pick<SendOptions, "signal" | "onSigned" | "onOutbid">;

/** The Mars chain takes a replacement only if it pays a tenth more. */
export const isRaise = (offered: bigint, fee: bigint): boolean => fee * 10n > offered * 11n;

/** How often the fee is compared with the gas price, in milliseconds. */
const BID_PERIOD = 1_000;

/** Like `follow`, and offers to raise the fee. It needs the signer only if an offer is accepted. */
export async function followBidding(
  chain: Chain,
  pending: Pending,
  signer: () => Promise<OfflineSigner>,
  { signal, onSigned, onOutbid }: BiddingOptions,
): Promise<Included> {
  let latest = pending;
  let proposed: bigint | undefined;
  let crowdedOut: Pending | undefined;
  let [signing, ended] = [false, false];
  let compareAt = Date.now() + BID_PERIOD;
  const isOpen = () => !ended && Date.now() < pending.until;

  async function send(version: Pending): Promise<Checked | undefined> {
    const checked = await broadcast(chain.rpc, version);
    crowdedOut = isCrowded(checked?.log) ? version : undefined;
    return checked;
  }

  async function accept(fee: Fee): Promise<void> {
    if (signing || !isOpen() || !isRaise(termsOf(latest).offered, fee.amount)) return;
    signing = true;
    try {
      const next = await replacement(chain, latest, fee, await signer());
      // The earlier version may have reached its block while the wallet was open.
      if (isOpen()) await onSigned?.(next);
      if (!isOpen()) return;
      latest = next;
      await send(next);
    } finally {
      signing = false;
    }
  }

  async function compare(): Promise<void> {
    const compared = latest;
    const fee = await higherFee(chain, compared, compared === crowdedOut);
    if (fee === undefined || fee.amount === proposed || (await isSequenceUsed(chain.rpc, compared))) return;
    await rehearse(chain, compared, fee);
    if (signing || compared !== latest) return;
    proposed = fee.amount;
    // The search goes on while the caller decides.
    Promise.resolve(onOutbid?.({ fee, accept: () => accept(fee) })).catch(() => {});
  }

  async function meanwhile(): Promise<void> {
    if (onOutbid === undefined || signing || !isOpen() || Date.now() < compareAt) return;
    await compare().catch(() => {});
    compareAt = Date.now() + BID_PERIOD;
  }

  try {
    return await track(chain.rpc, () => latest, signal, meanwhile, send);
  } finally {
    ended = true;
  }
}

function termsOf({ tx }: Pending) {
  const { body, authInfo } = decodeTxRaw(fromBase64(tx));
  const coin = authInfo.fee?.amount[0];
  return {
    ...body,
    gas: Number(authInfo.fee?.gasLimit),
    feeGranter: authInfo.fee?.granter || undefined,
    denom: coin?.denom,
    offered: BigInt(coin?.amount ?? 0),
  };
}

/**
 * The fee at the current gas price, if that is high enough for a replacement. Unpaid bids can crowd a mempool without
 * moving that price, so a fee that is crowded out at least doubles, up to the highest bid.
 */
async function higherFee(
  { network, rpc }: Chain,
  pending: Pending,
  isCrowdedOut: boolean,
): Promise<Fee | undefined> {
  const { gas, denom, offered } = termsOf(pending);
  const prices = await gasPrices({ query: async (query) => (await runQuery(rpc, query)).value }, network);
  const price = prices.find((each) => each.denom === denom);
  const listed = listedGasPrices(network).find((each) => each.denom === denom);
  if (price === undefined || listed === undefined) return undefined;
  const [current, max] = [feeFor(gas, price), feeFor(gas, maxBid(listed))];
  const doubled = 2n * offered < max ? 2n * offered : max;
  const amount = isCrowdedOut && doubled > current ? doubled : current;
  if (!isRaise(offered, amount)) return undefined;
  return { denom: price.denom, asset: network.assetOfCoin(price.denom), amount };
}

/** Fails if the messages need the coins of the higher fee, or can no longer succeed. */
async function rehearse({ rpc }: Chain, pending: Pending, fee: Fee): Promise<void> {
  const { messages, memo, feeGranter } = termsOf(pending);
  const at = (sequence: number) => simulate(rpc, messages, sequence, memo, coinsOf(fee), feeGranter);
  await at(pending.sequence).catch((error: Error) => {
    // A node counts the transactions in its mempool.
    const expected = /sequence mismatch, expected (\d+)/.exec(error.message)?.[1];
    if (expected === undefined) throw error;
    return at(Number(expected));
  });
}

async function replacement(
  chain: Chain,
  pending: Pending,
  fee: Fee,
  signer: OfflineSigner,
): Promise<Pending> {
  const { sender, sequence, hash, replaces = [] } = pending;
  const { messages, memo, gas, feeGranter, timeoutHeight } = termsOf(pending);
  const account = { ...(await runQuery(chain.rpc, accountOf(sender))).value, sequence };
  const signed = await sign(chain.network, signer, {
    account,
    messages: unpack(messages),
    memo,
    gas,
    fee,
    feeGranter,
    timeoutHeight,
  });
  if (signed.sequence !== sequence || !haveSameBody(signed.tx, pending.tx)) {
    throw new Error("The wallet changed more than the fee, so the replacement was not sent.");
  }
  // A price may have moved since the offer, and failing in a block would cost the higher fee.
  await rehearse(chain, pending, fee);
  return { ...pending, ...signed, replaces: [...replaces, hash] };
}
