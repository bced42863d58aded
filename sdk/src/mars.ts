import { type AssetAmount, showAmount } from "./amount.js";
import { balance } from "./balance.js";
import { payCall, stakeCall, type Trade, unstakeCall, voteCall } from "./calls.js";
import { parseLink } from "./invoice.js";
import { type Calls, type Message, send } from "./message.js";
import { Network, type NetworkFile } from "./network.js";
import { nextTime, runQuery } from "./node.js";
import type { Query } from "./query.js";
import { lossAt } from "./recipient.js";
import { Refused } from "./refusal.js";
import { Rpc } from "./rpc.js";
import type { Choice } from "./schema/governance.js";
import {
  type Comparison,
  lossOf,
  MAX_LOSS,
  PoorPrice,
  quoteSwap,
  quoteTrade,
  type TradeQuote,
} from "./trade/index.js";
import { exit, mint, NoRoute, redeem, toleranceOf, type Way } from "./trade/ways.js";

/** An amount with its asset, or as text: `"12.5 USDM"`. */
export type Amount = AssetAmount | string;

/** The current input and output of a trade, and the messages that execute it. */
export type Quote = {
  pays: AssetAmount;
  gets: AssetAmount[];
  calls: Calls;
  /** If it swaps: the basis points lost against the oracle's prices. */
  distance?: bigint | undefined;
  /** If it swaps: the basis points lost by moving the pools' prices. */
  impact?: bigint | undefined;
};

export type QuoteOptions = {
  /** How much worse than quoted the result may be, in basis points. Default: 50, which is 0.5%. */
  tolerance?: bigint;
};

export type TradeOptions = QuoteOptions & {
  /** The largest loss to accept, as `lossOf` gives it, in basis points. Default: 500, which is 5%. */
  maxLoss?: bigint;
  /** Takes this way instead of the best. */
  way?: Way;
};

/** Reads a Mars deployment and prepares messages for it. A quote that a contract rejects throws `Refused`. */
export class Mars {
  readonly network: Network;
  readonly rpc: Rpc;

  constructor(file: NetworkFile) {
    this.network = new Network(file);
    this.rpc = new Rpc(this.network.rpcs, { chainId: file.chain_id });
  }

  async query<T>(query: Query<T>): Promise<T> {
    return (await runQuery(this.rpc, query)).value;
  }

  /** The chain's time, in Unix seconds. */
  now(): Promise<number> {
    return nextTime(this.rpc, this.network);
  }

  async balance(address: string, symbol: string): Promise<AssetAmount> {
    const asset = this.network.asset(symbol);
    return { asset, amount: await this.query(balance(address, asset)) };
  }

  /**
   * Sells an amount for the asset `symbol` in the way that pays most: a swap, a mint, an exit or a redemption. An exit
   * can pay other assets too. Throws `PoorPrice` beyond `maxLoss`.
   */
  async trade(
    amount: Amount,
    symbol: string,
    options: TradeOptions = {},
  ): Promise<TradeQuote & Omit<Comparison, "best">> {
    const { way, maxLoss = MAX_LOSS } = options;
    const request = { ...this.sale(amount, options), get: this.network.asset(symbol) };
    const { best, quotes, unavailable } = await quoteTrade(this, this.network, request);
    const quote = way === undefined ? best : quotes.find((each) => each.way === way);
    if (quote === undefined) {
      const { refusal } = unavailable.find((each) => each.refusal && each.way === (way ?? each.way)) ?? {};
      if (refusal) throw new Refused(refusal);
      if ((way ?? "swap") === "swap") throw new NoRoute(request.pay, request.get);
      throw new RangeError(`"${way}" does not turn ${request.pay.symbol} into ${symbol}.`);
    }
    if (!(lossOf(quote) <= maxLoss)) throw new PoorPrice(quote, maxLoss);
    return { ...quote, quotes, unavailable };
  }

  /** Mints USDM with an asset that the treasury accepts. */
  async mint(amount: Amount, options: QuoteOptions = {}): Promise<Quote> {
    return mint(this, this.network, this.sale(amount, options));
  }

  /** Redeems USDM for XMS. With `queue`, any amount over the budgets is queued, not rejected. */
  async redeem(usdm: Amount, options: QuoteOptions & { queue?: boolean } = {}): Promise<Quote> {
    return redeem(this, this.network, this.sale(usdm, options, "USDM"), options.queue);
  }

  /** Exchanges USDM for a share of the treasury's assets. */
  async exit(usdm: Amount, options: QuoteOptions = {}): Promise<Quote> {
    return exit(this, this.network, this.sale(usdm, options, "USDM"));
  }

  /** Sells an exact amount for the asset `symbol`, by the best route through the pools and at any price. */
  async swap(
    amount: Amount,
    symbol: string,
    options: QuoteOptions = {},
  ): Promise<Quote & Pick<Trade, "route">> {
    return quoteSwap(this, this.network, { ...this.sale(amount, options), get: this.network.asset(symbol) });
  }

  /** Pays the invoice in a payment link: with USDM, or with the asset whose symbol is `with`. */
  async payInvoice(link: string, options: QuoteOptions & { with?: string } = {}): Promise<Quote> {
    const { network } = this;
    const signed = parseLink(link);
    if (signed?.chainId !== network.file.chain_id || signed.contract !== network.address("payments")) {
      throw new RangeError(`This is not a payment link for this deployment on ${network.file.chain_id}.`);
    }
    const owed = { asset: network.asset("USDM"), amount: BigInt(signed.invoice.usdm) };
    const asset = network.asset(options.with ?? "USDM");
    const request = { pay: asset, get: owed.asset, amount: owed.amount, tolerance: toleranceOf(options) };
    const quote =
      asset === owed.asset
        ? { pays: owed, maxPaid: owed, route: [] }
        : await quoteSwap(this, network, { ...request, exact: "get" });
    const payment = { route: quote.route, amount: quote.maxPaid.amount };
    return { ...quote, gets: [], calls: (deadline) => [payCall(network, asset, signed, payment, deadline)] };
  }

  /** Sends to an address on this chain. Rejects malformed addresses, and contracts where funds would be lost. */
  transfer(recipient: string, amount: Amount): Message[] {
    const loss = lossAt(this.network, recipient);
    if (loss !== undefined) throw new RangeError(loss);
    if (!this.network.isAddress(recipient.toLowerCase())) {
      throw new RangeError(`${recipient} is not an address on ${this.network.file.chain_id}`);
    }
    return [send(recipient, this.read(amount))];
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
    return { pay: asset, amount, tolerance: toleranceOf(options) };
  }
}
