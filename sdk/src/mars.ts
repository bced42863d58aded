import { type AssetAmount, maxIn, showAmount } from "./amount.js";
import { balance } from "./balance.js";
import {
  ANY_BASKET,
  exitCall,
  mintCall,
  payCall,
  readAmount,
  redeemCall,
  stakeCall,
  swapCall,
  type Terms,
  type Trade,
  unstakeCall,
  voteCall,
} from "./calls.js";
import { parseLink } from "./invoice.js";
import { allPools } from "./lists.js";
import { type Calls, type Message, send } from "./message.js";
import { type Asset, Network, type NetworkFile } from "./network.js";
import { nextTime, runQuery } from "./node.js";
import type { Query } from "./query.js";
import { lossAt } from "./recipient.js";
import { Refused, receiptOf } from "./refusal.js";
import { blockingPause, estimateRoute, routes } from "./routes.js";
import { Rpc } from "./rpc.js";
import type { Choice } from "./schema/governance.js";

/** An amount with its asset, or as text: `"12.5 USDM"`. */
export type Amount = AssetAmount | string;

/** The current input and output of a trade, and the messages that execute it. */
export type Quote = { pays: AssetAmount; gets: AssetAmount[]; calls: Calls };

export type QuoteOptions = {
  /** How much worse than quoted the result may be, in basis points. Default: 50, which is 0.5%. */
  tolerance?: bigint;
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

  /** Mints USDM with an asset that the treasury accepts. */
  async mint(amount: Amount, options: QuoteOptions = {}): Promise<Quote> {
    const { network } = this;
    const pays = this.read(amount);
    const simulate_mint = { asset: pays.asset.id, amount: `${pays.amount}` };
    const receipt = receiptOf(await this.query(network.query("treasury", { simulate_mint })));
    const gets = [{ asset: network.asset("USDM"), amount: BigInt(receipt.usdm) }];
    return { pays, gets, calls: limited(options, (terms) => mintCall(network, pays, receipt, terms)) };
  }

  /** Redeems USDM for XMS. With `queue`, any amount over the budgets is queued, not rejected. */
  async redeem(usdm: Amount, options: QuoteOptions & { queue?: boolean } = {}): Promise<Quote> {
    const { network } = this;
    const { queue = false } = options;
    const pays = this.read(usdm, "USDM");
    const simulate_redeem = { usdm: `${pays.amount}`, queue };
    const receipt = receiptOf(await this.query(network.query("treasury", { simulate_redeem })));
    const calls = limited(options, (terms) => redeemCall(network, pays.amount, receipt, { ...terms, queue }));
    return { pays, gets: [{ asset: network.asset("XMS"), amount: BigInt(receipt.xms) }], calls };
  }

  /** Exchanges USDM for a share of the treasury's assets. */
  async exit(usdm: Amount, options: QuoteOptions = {}): Promise<Quote> {
    const { network } = this;
    const pays = this.read(usdm, "USDM");
    const simulate_claim_basket = { amount: `${pays.amount}`, basket: ANY_BASKET };
    const receipt = receiptOf(await this.query(network.query("treasury", { simulate_claim_basket })));
    const gets = receipt.paid.map((each) => readAmount(network, each));
    return { pays, gets, calls: limited(options, (terms) => exitCall(network, pays.amount, receipt, terms)) };
  }

  /** Sells an exact amount for the asset `symbol`, by the best route. */
  async swap(
    amount: Amount,
    symbol: string,
    options: QuoteOptions = {},
  ): Promise<Quote & Pick<Trade, "route">> {
    const trade = await this.bestTrade("pay", this.read(amount), this.network.asset(symbol));
    const calls = limited(options, (terms) => swapCall(this.network, trade, terms));
    return { pays: trade.pays, gets: [trade.gets], route: trade.route, calls };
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
    const { pays, route } =
      asset === owed.asset ? { pays: owed, route: [] } : await this.bestTrade("get", owed, asset);
    const calls = limited(options, ({ tolerance, deadline }) => {
      const amount = route.length === 0 ? pays.amount : maxIn(pays.amount, tolerance);
      return payCall(network, asset, signed, { route, amount }, deadline);
    });
    return { pays, gets: [], calls };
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

  private async bestTrade(exact: Trade["exact"], fixed: AssetAmount, other: Asset): Promise<Trade> {
    const { network } = this;
    const sells = exact === "pay";
    const [from, to] = sells ? [fixed.asset, other] : [other, fixed.asset];
    const { pools } = await this.query(allPools(network));
    const tried = await Promise.all(
      routes(pools, from, to).map(async (route) => {
        const [offer, amount] = [from.id, `${fixed.amount}`];
        const simulation = await this.query(
          sells
            ? network.query("swap", { simulate_swap: { offer, amount, route } })
            : network.query("swap", { simulate_swap_exact_out: { offer, amount_out: amount, route } }),
        );
        const { receipt, refusal } = simulation;
        const merit = receipt
          ? sells
            ? BigInt(receipt.ask.amount)
            : -BigInt(receipt.offer.amount)
          : -Infinity;
        const ifUnpaused =
          refusal?.code === "paused" ? estimateRoute(pools, from, route, exact, fixed.amount) : undefined;
        return { route, simulation, merit, ifUnpaused };
      }),
    );
    if (tried.length === 0) throw new RangeError(`No pools lead from ${from.symbol} to ${to.symbol}.`);
    const { route, simulation } = tried.reduce((best, each) => (each.merit > best.merit ? each : best));
    const found = { asset: other, amount: BigInt(receiptOf(simulation)[sells ? "ask" : "offer"].amount) };
    const pause = blockingPause(tried, exact, found.amount)?.simulation.refusal;
    if (pause) throw new Refused(pause);
    return { route, exact, pays: sells ? fixed : found, gets: sells ? found : fixed };
  }
}

function limited({ tolerance = 50n }: QuoteOptions, call: (terms: Terms) => Message): Calls {
  if (tolerance < 0n || tolerance >= 10_000n) {
    throw new RangeError(`A tolerance of ${tolerance} basis points is not between 0 and 9999.`);
  }
  return (deadline) => [call({ tolerance, deadline })];
}
