import type { EncodeObject, OfflineSigner } from "@cosmjs/proto-signing";

import type { GasPrice } from "../fees.js";
import type { Calls } from "../message.js";
import { latestBlock, nextTime } from "../node.js";
import type { RecipientOptions } from "../recipient/look-up.js";
import { Refused } from "../refusal.js";
import { NodeError } from "../rpc.js";
import { sleep } from "../sleep.js";
import { followBidding, type Raise } from "./bidding.js";
import { encodeAll } from "./encode.js";
import { NotSent, WouldFail } from "./errors.js";
import { type Included, type Pending, submit } from "./follow.js";
import { type Chain, type Plan, plan, VALID_FOR } from "./plan.js";
import { rehearse } from "./rehearse.js";
import { sign } from "./sign.js";

export type SendOptions = RecipientOptions & {
  /** A public note in the transaction. */
  memo?: string;
  /**
   * The account that pays the fee, in the first coin that its allowance and balance cover. `grantFees`, in
   * `mars-sdk/exchange`, gives such an allowance.
   */
  feeGranter?: string | undefined;
  /** The first signature offers at most these prices, even if the fee market asks for more. */
  maxGasPrices?: GasPrice[] | undefined;
  /**
   * The random part of the gas limit, from the `plan` whose fee you have shown. Default: a new draw. It tells apart
   * the equal payments of senders that share a key, so never give two of them the same.
   */
  extraGas?: number | undefined;
  /** Called while an earlier transaction of the account is still pending. */
  onQueued?(): void;
  /** Called before requesting the signature. Throw to send nothing, for example if the fee is too high. */
  onPlanned?(plan: Plan): void | Promise<void>;
  /** Stops polling for a signed transaction with `OutcomeUnknown`. Default: after ten minutes. */
  signal?: AbortSignal;
  /** Called before the broadcast, and before that of each replacement. Store `pending` here to survive a crash. */
  onSigned?(pending: Pending): void | Promise<void>;
  /** Called with each new fee that a risen gas price or a crowded mempool calls for. Its errors are ignored. */
  onOutbid?(raise: Raise): void | Promise<void>;
  /** Called if the node did not confirm that it accepted the transaction. Polling continues. */
  onUnclear?(pending: Pending): void;
};

/** A quote, or anything else that has calls. */
type Sendable = {
  calls: Calls;
  /** Messages of the chain's other modules, for this package's own use. Their recipients are not checked. */
  appended?: EncodeObject[];
};

/** Time that a transaction needs to reach a block, in seconds. */
const INCLUSION = 10;
/** A transaction expires after this many blocks. They leave ten minutes to sign if each takes 0.6 seconds. */
const VALID_BLOCKS = 1_000;
/** How often, a second apart, to try again while the node is behind or holds another transaction of the account. */
const PATIENCE = 120;
/** A signature that took longer than this many milliseconds is followed by another simulation. */
const FRESH_FOR = 3_000;

/** Sends the transactions of one account, one after the other. */
export class Sender {
  readonly address: string;
  /** Can be replaced, for example when the same key is connected through another wallet. */
  signer: OfflineSigner;
  private readonly chain: Chain;
  private queue: Promise<unknown> = Promise.resolve();
  /** The block of the last transaction, and when it was seen. */
  private last = { height: 0, seen: 0 };

  constructor(chain: Chain, signer: OfflineSigner, address: string) {
    this.chain = chain;
    this.signer = signer;
    this.address = address;
  }

  /**
   * A sender for the signer's first account.
   *
   * @example
   * ```ts
   * import { DirectSecp256k1HdWallet } from "@cosmjs/proto-signing";
   * import { Sender } from "mars-sdk/signing";
   *
   * declare const mnemonic: string;
   *
   * const prefix = mars.network.file.bech32_prefix;
   * const me = await Sender.of(mars, await DirectSecp256k1HdWallet.fromMnemonic(mnemonic, { prefix }));
   * ```
   */
  static async of(chain: Chain, signer: OfflineSigner): Promise<Sender> {
    const [account] = await signer.getAccounts();
    if (account === undefined) throw new RangeError("The signer has no account.");
    return new Sender(chain, signer, account.address);
  }

  /**
   * Simulates, signs, broadcasts, and waits for the block. After `OutcomeUnknown` the transaction may have gone
   * through. After any other error it certainly has not.
   *
   * Without `gift`, it throws `UnsafeRecipient` if a message, or a hook, memo or proposal within it, gives something to
   * a burn address, a token, a module, or a contract of the protocol that would not credit it. Other contracts may be
   * wallets, so they pass. The sender's own address is never checked.
   *
   * It converts between tokens and coins as needed. A quote's deadline is ten minutes after `send` begins.
   *
   * The fee is paid in the first accepted fee denom with a sufficient balance. USDM comes first if the network
   * file has `"convert": true`. The gas price is chosen as in `marsd`. The gas limit is 1.4 times the simulated
   * gas, or more for a call that may close an epoch or pay queued claims, plus a random amount below 10,000. The
   * result has the `fee` that was paid.
   *
   * If the gas price rises while the transaction waits, `onOutbid` gets a higher `fee` and a function `accept`,
   * which signs and broadcasts a replacement. Without that option, the transaction waits at its first fee. If a
   * crowded mempool refuses the transaction, `send` keeps trying, and calls `onOutbid` after five seconds.
   * Without that option, it throws `NotSent`.
   *
   * A transaction expires 1,000 blocks after its simulation, which is about 17 minutes with one-second blocks.
   * By default, `send` gives up earlier, with `OutcomeUnknown`. A transaction does not expire while the chain is
   * halted, or if the wallet removes its timeout height.
   *
   * @example
   * ```ts
   * declare const paymentId: string; // your own, and different for each payment
   *
   * const { hash, fee } = await me.send(await mars.exit("100 USDM", { maxLoss: 100n }), {
   *   // Called for each version, so this keeps the latest. After a crash, `follow` it instead of sending again.
   *   onSigned: (pending) => localStorage.setItem(paymentId, JSON.stringify(pending)),
   *   // Raises the fee to at most 2 USDM while blocks are full. To limit the first fee, throw in `onPlanned`.
   *   async onOutbid({ fee, accept }) {
   *     if (fee.denom === "uusdm" && fee.amount <= 2_000_000n) await accept();
   *   },
   * });
   * ```
   */
  send(what: Calls | Sendable, options: SendOptions = {}): Promise<Included> {
    const sent = this.queue.then(() => this.sendNow("calls" in what ? what : { calls: what }, options));
    this.queue = sent.catch(() => {});
    return sent;
  }

  private async sendNow(what: Sendable, options: SendOptions): Promise<Included> {
    const { rpc } = this.chain;
    const began = Date.now();
    const planned = await this.planInTurn(what, options);
    await options.onPlanned?.(planned);
    const signed = await this.sign(planned, what, options);
    const pending = { ...signed, until: await this.lastMoment(planned, began) };
    await options.onSigned?.(pending);
    if (!(await submit(rpc, pending, options.onOutbid !== undefined))) options.onUnclear?.(pending);
    const signal = options.signal ?? AbortSignal.timeout(VALID_FOR * 1000);
    const included = await followBidding(this.chain, pending, async () => this.signer, {
      ...options,
      signal,
    });
    this.last = { height: included.height, seen: Date.now() };
    return included;
  }

  private async planInTurn({ calls, appended }: Sendable, options: SendOptions): Promise<Plan> {
    const { memo, feeGranter, maxGasPrices, extraGas, gift, wallets, onQueued } = options;
    for (let tries = 0; tries < PATIENCE; tries++) {
      // Only for a while, because a test chain can be reset to an earlier block.
      const since = Date.now() - this.last.seen < 30_000 ? this.last.height : 0;
      try {
        return await plan(this.chain, this.address, calls, {
          memo,
          appended,
          feeGranter,
          since,
          maxGasPrices,
          extraGas,
          gift,
          wallets,
        });
      } catch (error) {
        if (!(error instanceof NodeError && /sequence mismatch|height in the future/.test(error.message)))
          throw error;
      }
      onQueued?.();
      await sleep(1_000);
    }
    throw new NotSent("busy", "An earlier transaction of this account is still waiting for its block.");
  }

  private async sign(
    { messages, account, gas, fee, height }: Plan,
    { appended }: Sendable,
    { memo = "", feeGranter }: SendOptions,
  ): Promise<Omit<Pending, "until">> {
    const { rpc, network } = this.chain;
    const began = Date.now();
    // Some nodes report no height with a query.
    const after = height || (await latestBlock(rpc)).height;
    const signed = await sign(network, this.signer, {
      account,
      messages: encodeAll(this.address, messages, appended),
      memo,
      gas,
      fee,
      feeGranter,
      timeoutHeight: BigInt(after + VALID_BLOCKS),
    });
    if (Date.now() - began > FRESH_FOR) {
      // The price may have moved or an invoice expired, and failing in a block would cost the fee.
      await rehearse(rpc, account, messages, { memo, appended }).catch((error) => {
        if (error instanceof Refused || error instanceof WouldFail) throw error;
      });
    }
    return { ...signed, sender: this.address, after };
  }

  /** Until when, by this machine's clock, a plan that `began` then may be broadcast. */
  private async lastMoment({ deadline }: Plan, began: number): Promise<number> {
    const age = Date.now() - began;
    // A fresh plan has just read the chain's time, but developer controls can move that at any moment.
    const now =
      age >= 0 && age <= FRESH_FOR && this.chain.network.file.network_type !== "devnet"
        ? deadline - VALID_FOR + Math.ceil(age / 1000)
        : await nextTime(this.chain.rpc, this.chain.network);
    const left = deadline - INCLUSION - now;
    if (left < 0)
      throw new NotSent("expired", `The signature took more than ${VALID_FOR - INCLUSION} seconds.`);
    return Date.now() + left * 1000;
  }
}
