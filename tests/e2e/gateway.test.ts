// Both clients quote the same orders for the gateway, with the main network's parameters. The orders are placed on
// this chain; network/mars-chain sends them from another.

import assert from "node:assert/strict";
import { type TestContext, test } from "node:test";

import {
  type AssetAmount,
  formatUnits,
  type GatewayAction,
  gatewayCall,
  lossOf,
  parseLink,
  quoteGateway,
  quoteGatewayPayment,
  showAmount,
} from "mars-sdk";

import { asDao, enterStageTwo, feed, mars, marsd, minter, result, revertAfter, skip } from "./mainnet.ts";
import { epoch } from "./rules.ts";

const { network } = mars;
const [usdc, usdm] = [network.asset("USDC"), network.asset("USDM")];
const held = async (symbol: string) => (await mars.balance(minter.address, symbol)).amount;
const actionOf = async (line: string): Promise<GatewayAction> =>
  JSON.parse((await result<{ memo: string }>(`query gateway ${line} --owner minter`)).memo).mars.action;

/** Returns by how much the order changes the minter's balance of `symbol`. */
async function place(
  { pays, action }: { pays: AssetAmount; action: GatewayAction },
  symbol: string,
): Promise<bigint> {
  const before = await held(symbol);
  await minter.send((deadline) => [gatewayCall(network, pays, { action, deadline, owner: minter.address })]);
  return (await held(symbol)) - before;
}

/** The clients round slippage differently, so only round amounts can be compared with a tolerance. */
async function sale(sold: string, tolerance = 50n) {
  const { best, direct } = await quoteGateway(mars, network, {
    pay: usdm,
    get: usdc,
    amount: network.amount(sold).amount,
    tolerance,
    maxLoss: 900n,
  });
  assert(best);
  assert.deepEqual(
    await actionOf(`sell-memo ${sold} USDC --slippage ${formatUnits(tolerance, 2)} --max-loss 9`),
    best.action,
  );
  return { ...best, direct };
}

await marsd("tx payments open Cafe --till voter --from staker");

async function invoice(id: string) {
  const { link } = await result<{ link: string }>(`invoice 12.5USDM --merchant 1 --id ${id} --till voter`);
  return { link, signed: parseLink(link) ?? assert.fail(link) };
}

test("a large sale exits, for no more than the fee", async () => {
  const quote = await sale("290000USDM");
  assert.deepEqual([quote.way, quote.forfeits, quote.direct], ["exit", [], undefined]);
  assert.equal(await place(quote, "USDC"), 289_855_000_000n);
  const { stderr } = await marsd("query gateway sell-memo 290000USDM USDC --way swap --owner minter");
  assert.match(stderr, /you get 289,855 USDC if you exit/);
});

test("sales that were quoted together are all paid, although the pool leads a little", async () => {
  const quote = await sale("2000USDM");
  assert("sell" in (await actionOf("sell-memo 2000USDM USDC --slippage 0")));
  for (let turn = 0; turn < 4; turn++) assert.equal(await place(quote, "USDC"), 1_999_000_000n);
});

test("a sale takes the pool if only that meets its minimum", async () => {
  const action = await actionOf("sell-memo 100USDM USDC --min-out 99.951USDC");
  assert.equal("sell" in action && action.sell.min_out, "99951000");
});

test("a loose minimum does not cancel --max-loss in any command", async () => {
  for (const [line, limit] of [
    ["gateway order 100USDM USDC --way exit --min-out 1USDC", /"min_out": ?"985\d{5}"/],
    ["gateway order 100USDM USDC --way swap --min-out 1USDC", /"min_out": ?"98[45]\d{5}"/],
    ["swap sell 100USDC USDM --min-out 1USDM", /"min_out": ?"98[45]\d{5}"/],
    ["swap buy 100USDM USDC --max-in 900USDC", /"amount": ?"1015\d{5}"/],
    ["treasury mint 100USDC --min-out 1USDM", /"min_out": ?"98505000"/],
    ["treasury redeem 100USDM --min-out 1XMS", /"min_out": ?"39[34]\d{6}"/],
    ["treasury exit 100USDM --min-out 1USDC", /"least": ?"985\d{5}"/],
  ] as const) {
    const { stdout } = await marsd(`tx ${line} --max-loss 1 --from minter --dry-run --output json`);
    assert.match(stdout, limit, line);
  }
});

test("a direct swap keeps its default limit beside a minimum", async () => {
  const swap = (line: string) => marsd(`tx swap ${line} --from minter --dry-run`);
  for (const line of ["sell 200000USDC XMS --min-out 700000XMS", "buy 700000XMS USDC --max-in 200000USDC"])
    await assert.rejects(swap(line), { stderr: /can lose .* maximum of 5 %/ });
});

test("so does a gateway sale, whose refusal offers the exit", async () => {
  const line = "sell-memo 200000USDM XMS --min-out 1XMS";
  await assert.rejects(actionOf(line), {
    code: 6,
    stderr: /marsd tx treasury exit, or try a smaller amount.*can lose .* maximum of 5 %/s,
  });
  assert("sell" in (await actionOf(`${line} --max-impact 90`)));
});

test("the package says when a trade never fits the treasury's limit", () =>
  assert.rejects(mars.trade("30000USDM", "XMS"), /Waiting does not help.* 25,?075/));

test("marsd places orders on this chain", async () => {
  const before = await held("USDC");
  await marsd("tx gateway order 1000USDC USDM --way mint --from minter");
  await marsd("tx gateway order 1000USDM USDC --way exit --from minter");
  assert.equal(await held("USDC"), before - 500_000n);
  await assert.rejects(marsd("tx gateway order 1USDM USDC --forward noble1a --from minter"), {
    stderr: /--channel/,
  });
});

test("an invoice costs exactly its amount in USDC or USDM, and is quoted only while it is unpaid", async () => {
  for (const asset of [usdc, usdm]) {
    const { link, signed } = await invoice(asset.symbol);
    const quote = await quoteGatewayPayment(mars, network, signed, asset);
    assert.deepEqual(await actionOf(`pay-memo ${link} ${asset.symbol}`), quote.action);
    assert.equal(await place(quote, asset.symbol), -12_500_000n);
    await assert.rejects(quoteGatewayPayment(mars, network, signed, asset), /duplicate/);
    await assert.rejects(actionOf(`pay-memo ${link} ${asset.symbol}`), { stderr: /duplicate/ });
  }
});

test("the pool must beat the mint by more than the slippage tolerance", async (t) => {
  await revertAfter(t);
  await marsd("tx swap sell 30000USDM USDC --from minter");
  assert.deepEqual(await actionOf("mint-memo 100USDC"), { mint: { min_out: "99500000" } });
  assert("buy" in (await actionOf("mint-memo 100USDC --slippage 0.01")));
});

test("while minting is closed, orders buy USDM and pay invoices through the pool", async (t) => {
  await revertAfter(t);
  await marsd("tx treasury pause mint --from guardian");
  const { best } = await quoteGateway(mars, network, {
    pay: usdc,
    get: usdm,
    amount: 100_000_000n,
    tolerance: 0n,
  });
  assert(best && "buy" in best.action);
  assert.deepEqual(await actionOf("mint-memo 100USDC --slippage 0"), best.action);
  assert.equal(await place(best, "USDM"), best.gets[0]?.amount);

  const { link, signed } = await invoice("bought");
  const payment = await quoteGatewayPayment(mars, network, signed, usdc);
  assert("buy_and_pay" in payment.action);
  assert.deepEqual(await actionOf(`pay-memo ${link} USDC`), payment.action);
  assert.equal(await place(payment, "USDM"), payment.change.amount);
});

test("a loose minimum that was meant for a mint does not expose a purchase", async (t) => {
  await revertAfter(t);
  await marsd("tx treasury pause mint --from guardian");
  const guarded = await actionOf("mint-memo 100USDC --way swap --slippage 1");
  for (const loose of ["--min-out 1USDM", "--min-out 1USDM --max-loss 1", "--slippage 20"])
    assert.deepEqual(await actionOf(`mint-memo 100USDC ${loose}`), guarded);
  const request = { pay: usdc, get: usdm, amount: 100_000_000n, tolerance: 2_000n };
  const { best } = await quoteGateway(mars, network, request);
  assert(best && "buy" in guarded);
  const quoted = best.gets[0]?.amount ?? assert.fail("nothing is quoted");
  // The package rounds a minimum up, and marsd rounds it down.
  assert.deepEqual(best.action, { buy: { ...guarded.buy, min_out: `${quoted - quoted / 100n}` } });
  const asked = await actionOf("mint-memo 100USDC --way swap --min-out 1USDM");
  assert.match("buy" in asked ? asked.buy.min_out : "", /^945\d{5}$/); // 5%, and the usual slippage

  const { link, signed } = await invoice("loose");
  const payment = await quoteGatewayPayment(mars, network, signed, usdc, { tolerance: 2_000n });
  assert.deepEqual(payment, await quoteGatewayPayment(mars, network, signed, usdc, { tolerance: 100n }));
  const terms = (slippage: number) =>
    result<object>(`query gateway pay-memo ${link} USDC --owner minter --slippage ${slippage}`);
  assert.deepEqual(await terms(20), await terms(1));
});

/** Places each kind of order first in a new epoch, with the 1,000,000 gas of a callback. No code is pinned. */
async function everyOrderFits(t: TestContext, prices?: string): Promise<void> {
  const { link } = await invoice(`${await mars.now()}`);
  const { invoice: bought, signature } = (await invoice(`${await mars.now()}-bought`)).signed;
  const route = [{ pool: 2, ask: usdm.id }];
  for (const [paid, quote] of [
    ["20USDC", "mint-memo 20USDC --way mint"],
    ["20USDC", `pay-memo ${link} USDC`],
    ["20USDC", { buy_and_pay: { route, invoice: bought, signature } }],
    ["20USDC", "mint-memo 20USDC --way swap"],
    ["20USDM", "sell-memo 20USDM USDC --way swap"],
    ["20USDM", "sell-memo 20USDM USDC --way exit --max-loss 9"],
  ] as const) {
    await skip(epoch);
    await feed(prices);
    const action = typeof quote === "string" ? await actionOf(quote) : quote;
    const order = { action, deadline: (await mars.now()) + 60, owner: minter.address };
    const { gas_used, events } = await result<{ gas_used: string; events: object[] }>(
      `tx wasm execute gateway ${JSON.stringify({ order })} --amount ${paid} --gas 1000000 --from minter`,
    );
    t.diagnostic(`${Object.keys(order.action)}: ${gas_used} gas`);
    assert.equal(
      /wasm-mars_epoch/.test(JSON.stringify(events)),
      "mint" in action || "pay" in action,
      "only minting closes an epoch",
    );
  }
}

test("every order fits into a callback's gas", (t) => everyOrderFits(t));

test("with several assets in the treasury", async (t) => {
  await enterStageTwo();
  await mars.rpc.call("dev_setBalance", [minter.address, "1200000000sats"]);
  await minter.send(await mars.mint("12BTC"));

  await t.test("an exit shows what it forfeits, and needs consent to lose much", async () => {
    const quote = await sale("5000000USDM", 0n);
    assert.deepEqual([quote.way, quote.direct?.way], ["exit", "exit"]);
    assert.match(quote.forfeits.map(showAmount).join(), /^5\.96\d+ BTC$/);
    assert(lossOf(quote) > 700n);
    await assert.rejects(marsd("query gateway sell-memo 5000000USDM USDC --owner minter"), {
      stderr: /BTC if you exit on this chain.*forfeits 5\.96\d+ BTC.*maximum of 0\.5 %.*--max-loss/s,
    });
    for (const rest of ["USDC --max-impact 10", "USDC --min-out 4000000USDC", "BTC --min-out 0.000001BTC"])
      await assert.rejects(actionOf(`sell-memo 5000000USDM ${rest}`), { stderr: /maximum of 0\.5 %/ });
  });

  await t.test("the pool wins if the exit is better only with what it forfeits", async () => {
    const quote = await sale("290000USDM", 0n);
    assert.deepEqual([quote.way, quote.direct?.way], ["swap", "exit"]);
  });

  await t.test("a poor swap needs consent while the exit's prices are in doubt", async () => {
    await feed("BTC=30000");
    await assert.rejects(actionOf("sell-memo 450000USDM USDC"), {
      code: 6,
      stderr: /treasury exit.*maximum of 1 %; an exit is worth/,
    });
    for (const limit of ["--max-impact 5", "--min-out 420000USDC"])
      await assert.rejects(actionOf(`sell-memo 450000USDM USDC ${limit}`), { stderr: /maximum of 1 %/ });
    assert("sell" in (await actionOf("sell-memo 450000USDM USDC --max-loss 4")));
    assert.equal((await sale("450000USDM", 0n)).way, "swap");
    const request = { pay: usdm, get: usdc, amount: 450_000_000_000n };
    await assert.rejects(quoteGateway(mars, network, request), /maxLoss allows 1%/);
    await feed();
  });

  await t.test("a payment survives a fall in its coin's price, and returns the change", async (t) => {
    await revertAfter(t);
    await marsd("tx swap sell 200000USDC USDM --from minter"); // The mint now beats the pool.
    await feed("USDC=0.9995");
    const quote = await quoteGatewayPayment(mars, network, (await invoice("margin")).signed, usdc);
    await feed("USDC=0.999");
    const change = await place(quote, "USDM");
    assert(change > 0n && change < quote.change.amount, `${change}`);
  });

  await t.test("every order fits into a callback's gas with twenty of them", async (t) => {
    const denoms = Array.from({ length: 18 }, (_, at) => `ibc/${String(at).padStart(64, "A")}`);
    const prices = `USDC=1 XMS=0.25 BTC=60000 ${denoms.map((denom) => `native:${denom}=1`).join(" ")}`;
    for (const native of denoms) {
      await asDao(`oracle set-source native:${native} --feeders feeder1,feeder2,feeder3`);
      const register_asset = { asset: { native }, level: "stable", decimals: 6, cap: "1000000" };
      await asDao(`wasm execute treasury ${JSON.stringify({ register_asset })}`);
    }
    await mars.rpc.call("dev_setBalance", [minter.address, denoms.map((denom) => `1000000${denom}`).join()]);
    await feed(prices);
    for (const native of denoms)
      await minter.send(await mars.mint({ asset: network.assetOf({ native }), amount: 1_000_000n }));
    await everyOrderFits(t, prices);
  });

  await t.test("an exit that forfeits assets for one without a price counts as a total loss", async () => {
    await asDao("oracle remove-source BTC");
    const { quotes } = await quoteGateway(mars, network, {
      pay: usdm,
      get: network.asset("BTC"),
      amount: 100_000_000_000n,
      maxLoss: 10_000n,
    });
    const exit = quotes.find(({ way }) => way === "exit") ?? assert.fail("no exit");
    assert.deepEqual([exit.getsValue, lossOf(exit)], [undefined, 10_000n]);
    await assert.rejects(actionOf("sell-memo 100000USDM BTC --way exit --max-loss 99"), {
      stderr: /--max-loss 100/,
    });
  });
});
