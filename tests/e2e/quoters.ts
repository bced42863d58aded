// Every command and function that quotes a trade, behind one interface.

import assert from "node:assert/strict";

import {
  formatUnits,
  PoorPrice,
  parseLink,
  quoteGateway,
  quoteGatewayPayment,
  quotePayment,
  quoteSwap,
  quoteTrade,
} from "mars-sdk";

import { mars, result } from "./mainnet.ts";

/** `way` is a command or function for one way, and `exit` a plain exit. */
export type Purpose = "trade" | "order" | "payment" | "way" | "exit";
/** A payment pays the invoice in `link`, with the asset of `pays`. */
export type Request = { pays: string; symbol: string; wants: string; link: string };
type Figures = { loss?: number | bigint; warnings?: string[] };

export type Quoter = {
  name: string;
  /** The ways among which it chooses for a request. None if it does not take such requests. */
  ways: (request: Request) => string[];
  /** Whose default limits it has. */
  defaults: Purpose;
  /** Undefined if it declines the price. */
  quote: (request: Request, maxLoss?: number) => Promise<Figures | undefined>;
};

function command(
  name: string,
  ways: Quoter["ways"],
  args: (request: Request) => string,
  defaults: Purpose = "way",
): Quoter {
  const who = name.startsWith("tx") ? "--from minter --dry-run" : "--owner minter";
  const quote: Quoter["quote"] = (request, maxLoss) => {
    const limit = maxLoss === undefined ? "" : ` --max-loss ${formatUnits(BigInt(maxLoss), 2)}`;
    return result<Figures & { expected: Figures }>(`${name} ${args(request)} ${who}${limit}`).then(
      (output) => (name.startsWith("tx") ? output.expected : output),
      (error) => {
        assert.match(error.stderr, /the trade can lose .* more than the maximum/);
        assert.equal(error.code, 6);
        return undefined;
      },
    );
  };
  return { name: `marsd ${name}`, ways, defaults, quote };
}

type Call = (request: Request, options: { maxLoss?: bigint }) => Promise<Figures | undefined>;

function call(name: string, ways: Quoter["ways"], run: Call, defaults: Purpose = "way"): Quoter {
  const quote: Quoter["quote"] = (request, maxLoss) =>
    run(request, maxLoss === undefined ? {} : { maxLoss: BigInt(maxLoss) }).catch((error) => {
      if (error instanceof PoorPrice) return undefined;
      throw error;
    });
  return { name, ways, defaults, quote };
}

const { network } = mars;
const any = () => ["mint", "exit", "redeem", "swap"];
const only = (way: string) => () => [way];
const payment = ({ wants }: Request) => (wants === "USDM" ? ["mint", "swap"] : []);
const purchase = (request: Request) => (request.symbol === "XMS" ? [] : payment(request));
const sale = ({ symbol }: Request) => (symbol === "USDM" ? ["exit", "swap"] : []);
const order = (request: Request) => [...purchase(request), ...sale(request)];

const paid = ({ pays }: Request) => pays;
const pair = ({ pays, wants }: Request) => `${pays} ${wants}`;
const best = <T>(comparison: { best: T | undefined }): T => comparison.best ?? assert.fail("no way");
const invoice = ({ link, symbol }: Request) =>
  [parseLink(link) ?? assert.fail(link), network.asset(symbol)] as const;

function trade({ pays, wants }: Request, options: { maxLoss?: bigint }) {
  const { asset, amount } = network.amount(pays);
  return { pay: asset, amount, get: network.asset(wants), ...options };
}

export const quoters: Quoter[] = [
  command("tx trade", any, pair, "trade"),
  command("tx swap sell", only("swap"), pair),
  command(
    "tx swap buy",
    (it) => (it.wants === "USDM" ? ["swap"] : []),
    (it) => `1000USDM ${it.symbol}`,
  ),
  command("tx treasury mint", only("mint"), paid),
  command("tx treasury redeem", only("redeem"), paid),
  command("tx treasury exit", only("exit"), paid, "exit"),
  command("tx treasury claim-basket", only("exit"), paid, "exit"),
  command("tx payments pay", payment, (it) => `${it.link} --with 9000${it.symbol}`, "payment"),
  command("tx gateway order", order, pair, "order"),
  command("query gateway mint-memo", purchase, paid, "order"),
  command("query gateway sell-memo", sale, pair, "order"),
  command("query gateway pay-memo", purchase, (it) => `${it.link} ${it.symbol}`, "payment"),

  call("Mars.trade", any, (it, options) => mars.trade(it.pays, it.wants, options), "trade"),
  call("Mars.swap", only("swap"), (it, options) => mars.swap(it.pays, it.wants, options)),
  call("Mars.mint", only("mint"), (it, options) => mars.mint(it.pays, options)),
  call("Mars.redeem", only("redeem"), (it, options) => mars.redeem(it.pays, options)),
  call("Mars.exit", only("exit"), (it, options) => mars.exit(it.pays, options), "exit"),
  call(
    "Mars.payInvoice",
    payment,
    (it, options) => mars.payInvoice(it.link, { with: it.symbol, ...options }),
    "payment",
  ),
  call("quoteTrade", any, (it, options) => quoteTrade(mars, network, trade(it, options)).then(best), "trade"),
  call("quoteSwap", only("swap"), (it, options) => quoteSwap(mars, network, trade(it, options))),
  call(
    "quotePayment",
    payment,
    (it, options) => quotePayment(mars, network, ...invoice(it), options),
    "payment",
  ),
  call(
    "quoteGateway",
    order,
    (it, options) => quoteGateway(mars, network, trade(it, options)).then(best),
    "order",
  ),
  call(
    "quoteGatewayPayment",
    purchase,
    (it, options) => quoteGatewayPayment(mars, network, ...invoice(it), options),
    "payment",
  ),
];
