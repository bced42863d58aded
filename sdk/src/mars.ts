import { type AssetAmount, showAmount } from "./amount.js";
import { balance } from "./balance.js";
import { payCall, stakeCall, unstakeCall, voteCall } from "./calls.js";
import { type InvoiceDetails, invoiceDetails } from "./checkout/details.js";
import { quotePayment } from "./checkout/payment.js";
import { checkPayout } from "./checkout/payout.js";
import { feeReserve, gasPrices } from "./fees.js";
import { parseLink } from "./invoice.js";
import type { Calls, Message } from "./message.js";
import { Network, type NetworkFile } from "./network.js";
import { nextTime, runQuery } from "./node.js";
import { bankBalances, type Query } from "./query.js";
import { checked } from "./recipient/check.js";
import type { GiftOptions } from "./recipient/loss.js";
import { Refused } from "./refusal.js";
import { Rpc } from "./rpc.js";
import type { Choice } from "./schema/governance.js";
import { acceptAlone, maxLossOf, PoorPrice, withAlternatives } from "./trade/accept.js";
import {
  type Appraisal,
  type Comparison,
  chooseWay,
  compareWays,
  quoteSwap,
  type TradeQuote,
} from "./trade/index.js";
import { exit, mint, NoRoute, redemption, redemptionDeal, toleranceOf, type Way } from "./trade/ways.js";
import { transferTo } from "./transfer.js";
import { type Backing, queryBacking } from "./value/backing.js";
import { queryReserveLimits, type ReserveLimits } from "./value/reserve.js";

/**
 * An amount with its asset, in base units, or as text: `"12.5 USDM"`. Text with commas or excess decimals is
 * rejected.
 */
export type Amount = AssetAmount | string;

/** The current input and output of a trade, what to tell the user about it, and the messages that execute it. */
export type Quote = TradeQuote &
  Appraisal & {
    /** If it pays an invoice: what the shop signed with it. */
    details?: InvoiceDetails;
  };

export type QuoteOptions = {
  /** How much worse than quoted the result may be, in basis points. Default: 50, which is 0.5%. */
  tolerance?: bigint;
  /**
   * The largest `loss` to accept, in basis points; beyond it, the quote throws `PoorPrice`. Default: 500, which is 5%,
   * and no limit for `exit`. A quote with the warning `unpriced` may lose more than it shows.
   */
  maxLoss?: bigint;
};

export type TradeOptions = QuoteOptions & {
  /** Takes this way instead of the best. */
  way?: Way;
};

/**
 * Reads a Mars deployment and prepares messages for it. A quote that a contract rejects throws `Refused`.
 *
 * A query times out after eight seconds and is tried at least four times, rotating through the network file's RPC
 * endpoints. Nodes need neither batch support nor a transaction index. Quotes come from the node, so check
 * `quote.gets` if you don't run that node yourself.
 *
 * In the package's other examples, `mars` is a `Mars` and `me` is a `Sender`.
 *
 * @example
 * ```ts
 * import { Mars, type NetworkFile, showAmount } from "mars-sdk";
 *
 * declare const file: NetworkFile; // the JSON that `marsd deploy` writes
 * declare const address: string;
 *
 * const mars = new Mars(file);
 * console.log(showAmount(await mars.balance(address, "USDM")));
 * ```
 */
export class Mars {
  readonly network: Network;
  readonly rpc: Rpc;

  constructor(file: NetworkFile) {
    this.network = new Network(file);
    this.rpc = new Rpc(this.network.rpcs, { chainId: file.chain_id });
  }

  /**
   * Runs a query. The message and its response have the types of the contract's schema.
   *
   * @example
   * ```ts
   * const { assets } = await mars.query(mars.network.query("treasury", { assets: {} }));
   * ```
   */
  async query<T>(query: Query<T>): Promise<T> {
    return (await runQuery(this.rpc, query)).value;
  }

  /** The chain's time, in Unix seconds. */
  now(): Promise<number> {
    return nextTime(this.rpc, this.network);
  }

  /** An account's balance of an asset. For USDM and XMS, it is the sum of tokens and coins. */
  async balance(address: string, symbol: string): Promise<AssetAmount> {
    const asset = this.network.asset(symbol);
    return { asset, amount: await this.query(balance(address, asset)) };
  }

  /**
   * The most that an account can spend: its balance less a reserve for about ten fees, or all of it if another
   * coin or a `feeGranter` pays them.
   *
   * @example
   * ```ts
   * declare const recipient: string;
   *
   * await me.send(mars.transfer(recipient, await mars.max(me.address, "USDM")));
   * ```
   */
  async max(
    address: string,
    symbol: string,
    { feeGranter = address }: { feeGranter?: string | undefined } = {},
  ): Promise<AssetAmount> {
    if (feeGranter !== address) return this.balance(address, symbol);
    const [{ asset, amount }, coins, prices] = await Promise.all([
      this.balance(address, symbol),
      this.query(bankBalances(address, this.network)),
      gasPrices(this, this.network),
    ]);
    const denom = "native" in asset.id ? asset.id.native : asset.coin;
    const reserve = denom === undefined ? 0n : feeReserve(prices, coins, denom);
    return { asset, amount: amount > reserve ? amount - reserve : 0n };
  }

  /**
   * What backs USDM, at the last reported prices.
   * The treasury's own `solvency` is a lower bound, which counts an asset as 0 while its price is late or paused.
   */
  async backing(): Promise<Backing> {
    // Assets and supply from different blocks could be a large exit apart.
    const { height } = await runQuery(this.rpc, this.network.query("treasury", { assets: {} }));
    return queryBacking(
      { query: async (query) => (await runQuery(this.rpc, query, height)).value },
      this.network,
    );
  }

  /** The limits on the XMS that redemptions and exits pay. Undefined if the treasury has none. */
  reserveLimits(): Promise<ReserveLimits | undefined> {
    return queryReserveLimits(this, this.network);
  }

  /**
   * Sells an amount for the asset `symbol` in the way that pays most: a swap, a mint, an exit or a redemption. An exit
   * can pay other assets too. It skips a way that loses more than `maxLoss`, and throws `PoorPrice` if all do. The
   * default is 5%, or 1% for a swap while the treasury refuses or an exit's prices are in doubt, unless `way` names it.
   *
   * The result has its `way`, its `loss` in basis points, `warnings` to show your user, and `paysValue` and
   * `getsValue` in µUSD. A limit cannot bind a loss that is unknown, so also check for the warning `unpriced`.
   *
   * @example
   * ```ts
   * import { PoorPrice, showAmount } from "mars-sdk";
   *
   * try {
   *   const quote = await mars.trade("1000 USDC", "USDM", { maxLoss: 100n }); // 1%
   *   if (quote.warnings.includes("unpriced")) throw new Error("The loss is unknown.");
   *   console.log(`${quote.way} pays ${quote.gets.map(showAmount).join(" and ")}`);
   *   await me.send(quote);
   * } catch (error) {
   *   if (!(error instanceof PoorPrice)) throw error;
   *   console.log("Nothing was sent, because the price is poor.");
   *   if (error.fits) console.log(`The treasury still takes ${showAmount(error.fits)}.`);
   * }
   * ```
   */
  async trade(
    amount: Amount,
    symbol: string,
    options: TradeOptions = {},
  ): Promise<Quote & Omit<Comparison, "best">> {
    const { way } = options;
    const request = { ...this.sale(amount, options), get: this.network.asset(symbol) };
    const { market, ...comparison } = await compareWays(this, this.network, request);
    const { unavailable } = comparison;
    const choice = chooseWay(comparison, { maxLoss: request.maxLoss, way });
    const explained = (error: Error) => withAlternatives(this, this.network, error, comparison);
    if (choice === undefined) {
      const { refusal } = unavailable.find((each) => each.refusal && each.way === (way ?? each.way)) ?? {};
      if (refusal) throw await explained(new Refused(refusal));
      if ((way ?? "swap") === "swap") throw await explained(new NoRoute(request.pay, request.get));
      throw new RangeError(`"${way}" does not turn ${request.pay.symbol} into ${symbol}.`);
    }
    const { quote, limit, passes } = choice;
    if (!passes) throw await explained(new PoorPrice(quote, limit, comparison));
    return { ...quote, ...comparison };
  }

  /**
   * Mints USDM with an asset that the treasury accepts.
   *
   * @example
   * ```ts
   * import { findEvents } from "mars-sdk";
   *
   * const { events } = await me.send(await mars.mint("100 USDC", { maxLoss: 100n }));
   * const [minted] = findEvents(events, mars.network.address("treasury"), "mars_mint");
   * console.log(`minted ${minted?.usdm} uusdm`);
   * ```
   */
  async mint(amount: Amount, options: QuoteOptions = {}): Promise<Quote> {
    const sale = this.sale(amount, options);
    return acceptAlone(this, this.network, await mint(this, this.network, sale), sale.maxLoss);
  }

  /**
   * Redeems USDM for XMS. With `queue`, any amount over the budgets is queued, not rejected. The values and the loss
   * are then those of the part that is paid now or, if there is none, of the whole at today's redemption price.
   * `maxLoss` applies to that loss; nothing limits the later price of a queued claim.
   *
   * @example
   * ```ts
   * await me.send(await mars.redeem("5 USDM", { maxLoss: 100n }));
   * ```
   */
  async redeem(usdm: Amount, options: QuoteOptions & { queue?: boolean } = {}): Promise<Quote> {
    const { queue = false } = options;
    const sale = this.sale(usdm, options, "USDM");
    const { offer, receipt } = await redemption(this, this.network, sale, queue);
    const part = { ...offer, ...redemptionDeal(this.network, receipt) };
    return { ...(await acceptAlone(this, this.network, part, sale.maxLoss)), ...offer, otherAssets: false };
  }

  /**
   * Exchanges USDM for a share of the treasury's assets. Without `maxLoss`, it accepts any loss.
   *
   * @example
   * ```ts
   * import { showAmount } from "mars-sdk";
   *
   * const quote = await mars.exit("1000 USDM", { maxLoss: 100n });
   * console.log(quote.gets.map(showAmount)); // one amount for each asset
   * await me.send(quote);
   * ```
   */
  async exit(usdm: Amount, options: QuoteOptions = {}): Promise<Quote> {
    const sale = this.sale(usdm, options, "USDM");
    return acceptAlone(this, this.network, await exit(this, this.network, sale), sale.maxLoss);
  }

  /**
   * Sells an exact amount for the asset `symbol`, by the best route through the pools.
   *
   * @example
   * ```ts
   * // Loses at most 1% as quoted, and fails in its block if the price has slipped by another 0.3%.
   * await me.send(await mars.swap("40 USDM", "XMS", { maxLoss: 100n, tolerance: 30n }));
   * ```
   */
  async swap(amount: Amount, symbol: string, options: QuoteOptions = {}): Promise<Quote> {
    return quoteSwap(this, this.network, { ...this.sale(amount, options), get: this.network.asset(symbol) });
  }

  /**
   * Pays the invoice in a payment link: with USDM, or with the asset whose symbol is `with`, by the cheaper of a mint
   * and a swap. `gets` has a mint's change. Throws `CheckoutError` if the link's details were tampered with, and
   * without `gift`, `UnsafeRecipient` if the shop's payout address would lose the payment.
   *
   * The link decides how much is paid, and to whom. `maxLoss` limits only the loss on the conversion, so check
   * `maxPaid` too.
   *
   * @example
   * ```ts
   * declare const link: string;
   *
   * const quote = await mars.payInvoice(link, { with: "USDC", maxLoss: 100n });
   * if (quote.maxPaid.amount > 20_000_000n) throw new Error("This can cost more than 20 USDC.");
   * console.log(quote.details?.description); // verified against the merchant's till keys
   * await me.send(quote);
   * ```
   */
  async payInvoice(
    link: string,
    options: QuoteOptions & GiftOptions & { with?: string } = {},
  ): Promise<Quote> {
    const { network } = this;
    const limits = { ...options, maxLoss: maxLossOf(options) };
    const signed = parseLink(link);
    if (signed?.chainId !== network.file.chain_id || signed.contract !== network.address("payments")) {
      throw new RangeError(`This is not a payment link for this deployment on ${network.file.chain_id}.`);
    }
    const details = await invoiceDetails(this, network, signed);
    await checkPayout(this, network, signed, options);
    const asset = network.asset(options.with ?? "USDM");
    if (asset !== network.asset("USDM")) {
      const { change, ...quote } = await quotePayment(this, network, signed, asset, limits);
      return { ...quote, gets: change.amount > 0n ? [change] : [], details };
    }
    const amount = BigInt(signed.invoice.usdm);
    const calls: Calls = (deadline) => [payCall(network, asset, signed, { route: [], amount }, deadline)];
    const pays = { asset, amount };
    // To the payments contract, a payment in USDM is a swap through no pool.
    const offer = { pays, gets: [pays], maxPaid: pays, minReceived: [pays], route: [], impact: 0n, calls };
    return {
      ...(await acceptAlone(this, network, { ...offer, way: "swap" }, limits.maxLoss)),
      gets: [],
      details,
    };
  }

  /**
   * Sends to an address on this chain. Rejects a malformed address. Without `gift`, it throws `UnsafeRecipient` for a
   * burn address, a module, and the network file's tokens and contracts that would lose the funds. Only the chain knows
   * other tokens, such as a pool's, so `Sender` refuses those.
   *
   * @example
   * ```ts
   * declare const recipient: string;
   *
   * await me.send(mars.transfer(recipient, "5 USDM"), { memo: "1001" });
   * ```
   */
  transfer(recipient: string, amount: Amount, options?: GiftOptions): Message[] {
    const message = checked(this.network, transferTo(recipient, this.read(amount)), options);
    if (!this.network.isAddress(recipient.toLowerCase())) {
      throw new RangeError(`${recipient} is not an address on ${this.network.file.chain_id}`);
    }
    return [message];
  }

  stake(xms: Amount): Message[] {
    return [stakeCall(this.network, this.read(xms, "XMS").amount)];
  }

  unstake(xms: Amount): Message[] {
    return [unstakeCall(this.network, this.read(xms, "XMS").amount)];
  }

  vote(proposal: number, choice: Choice): Message[] {
    return [voteCall(this.network, proposal, choice)];
  }

  private read(amount: Amount, symbol?: string): AssetAmount {
    const sum = typeof amount === "string" ? this.network.amount(amount) : amount;
    if (sum.amount <= 0n || (symbol !== undefined && sum.asset.key !== this.network.asset(symbol).key)) {
      throw new RangeError(`${showAmount(sum)} is not a positive amount of ${symbol ?? sum.asset.symbol}`);
    }
    return sum;
  }

  private sale(sold: Amount, options: QuoteOptions, symbol?: string) {
    const { asset, amount } = this.read(sold, symbol);
    return { pay: asset, amount, tolerance: toleranceOf(options), maxLoss: maxLossOf(options) };
  }
}
