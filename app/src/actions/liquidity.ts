import { type AssetAmount, balance, type Call, mapQuery, minOut, type Network, pay } from "mars-sdk";
import type {
  ExecuteMsg,
  PoolResponse,
  ProvideReceipt,
  ReceiveMsg,
  WithdrawReceipt,
} from "mars-sdk/schema/swap";
import { t } from "../i18n";
import { formatExact, formatShare, min, parseDecimal } from "../money/amount";
import { type Exchange, type Input, type Outcome, preview } from "./exchange";
import { partOf, shares, sums } from "./pool-share";
import { formatAmount } from "./preview";
import { impactWarning } from "./price-limits";
import { share } from "./raise";

/** Lifetime of the allowance, seconds; the same transaction uses it. */
const ALLOWANCE_LIFETIME = 120;

/**
 * Adds liquidity: every asset in the proportion of the pool, or one of them alone. `staked`: the LP tokens go to the
 * rewards contract, which credits them to the sender.
 */
export function provide(network: Network, pool: PoolResponse, alone: boolean, staked = false): Exchange {
  const contract = network.address("swap");
  const assets = pool.assets.map((each) => network.assetOf(each.asset));
  const lp = shares(network, pool);
  const recipient = staked ? network.address("incentives") : undefined;

  const amounts = ({ pay: typed, amount }: Input): bigint[] => {
    const at = assets.findIndex((asset) => asset.key === typed.key);
    const reserve = BigInt(pool.reserves[at] ?? 0);
    return assets.map((_, each) => {
      if (each === at) return amount;
      if (alone || reserve === 0n) return 0n;
      return (amount * BigInt(pool.reserves[each] ?? 0)) / reserve;
    });
  };

  const outcome = (typed: Input, receipt: ProvideReceipt): Outcome => {
    const out = BigInt(receipt.lp);
    const floor = minOut(out, typed.tolerance);
    const paid = sums(assets, receipt.amounts.map(BigInt));
    const fees = sums(assets, receipt.fees.map(BigInt));
    return {
      pays: paid,
      gets: [{ asset: lp, amount: out }],
      curve: "constant_product" in pool.kind ? "constant product" : "stable",
      facts: [
        {
          name: t("Share of the pool"),
          value: formatShare(out, BigInt(receipt.lp_supply)),
        },
        { name: t("Imbalance fee"), value: list(fees) },
        { name: t("Minimum received"), value: `${formatExact(floor, 6)} LP` },
      ],
      warning: alone
        ? impactWarning(
            atPoolPrices(pool, receipt.amounts.map(BigInt)),
            atPoolPrices(pool, partOf(pool, out)),
          )
        : undefined,
      label: staked
        ? t("Provide and stake {amount}", { amount: list(paid) })
        : t("Provide {amount}", { amount: list(paid) }),
      calls: (deadline) => {
        const terms = { pool: pool.pool, amounts: receipt.amounts, min_lp: floor.toString(), deadline };
        return provided(contract, paid, { ...terms, ...(recipient !== undefined && { recipient }) });
      },
    };
  };

  return {
    verb: t("Provide"),
    atPar: alone,
    pays: assets,
    gets: [lp],
    getLabel: staked ? t("Staked for you") : undefined,
    previews(typed) {
      const wanted = amounts(typed).map((amount) => amount.toString());
      const question = network.query("swap", { simulate_provide: { pool: pool.pool, amounts: wanted } });
      return [preview(question, (receipt) => outcome(typed, receipt))];
    },
  };
}

type Provide = Extract<ExecuteMsg, { provide: unknown }>["provide"];

/** The allowances for cw20 tokens and the deposit, signed as one transaction. */
function provided(contract: string, paid: AssetAmount[], terms: Provide): Call[] {
  const allow = paid.flatMap(({ asset, amount }): Call[] => {
    if (!("cw20" in asset.id)) return [];
    const expires = { at_time: `${terms.deadline + ALLOWANCE_LIFETIME}000000000` };
    const msg = { increase_allowance: { spender: contract, amount: amount.toString(), expires } };
    return [{ contract: asset.id.cw20, msg }];
  });
  const funds = paid
    .flatMap(({ asset, amount }) =>
      "native" in asset.id ? [{ denom: asset.id.native, amount: amount.toString() }] : [],
    )
    .sort((a, b) => (a.denom < b.denom ? -1 : 1));
  return [...allow, { contract, msg: { provide: terms }, funds }];
}

/** Removes liquidity: a share of every asset, or all of it in one. Unstakes what the wallet lacks of it. */
export function withdraw(
  network: Network,
  pool: PoolResponse,
  alone: boolean,
  { held, staked }: Liquidity,
): Exchange {
  const contract = network.address("swap");
  const assets = pool.assets.map((each) => network.assetOf(each.asset));
  const lp = shares(network, pool);

  const outcome = (typed: Input, receipt: WithdrawReceipt): Outcome => {
    const outs = receipt.amounts.map(BigInt);
    const floors = outs.map((amount) => minOut(amount, typed.tolerance));
    const paid = { asset: lp, amount: typed.amount };
    const unstaked = min(typed.amount - held, staked);
    const unstake: Call[] =
      unstaked > 0n
        ? [network.call("incentives", { withdraw: { pool: pool.pool, lp: unstaked.toString() } })]
        : [];
    const terms = (deadline: number): ReceiveMsg =>
      alone
        ? {
            withdraw_one: {
              pool: pool.pool,
              asset: typed.get.id,
              min_out: (floors[assets.findIndex((asset) => asset.key === typed.get.key)] ?? 0n).toString(),
              deadline,
            },
          }
        : { withdraw: { pool: pool.pool, min_outs: floors.map(String), deadline } };
    return {
      pays: [paid],
      gets: sums(assets, outs),
      facts: [
        { name: t("Imbalance fee"), value: list(sums(assets, receipt.fees.map(BigInt))) },
        { name: t("Minimum received"), value: list(sums(assets, floors)) },
        ...(unstaked > 0n
          ? [{ name: t("Unstaked first"), value: formatAmount({ asset: lp, amount: unstaked }) }]
          : []),
      ],
      warning: alone
        ? impactWarning(atPoolPrices(pool, partOf(pool, typed.amount)), atPoolPrices(pool, outs))
        : undefined,
      label: t("Withdraw {amount} LP", { amount: formatExact(typed.amount, lp.decimals) }),
      calls: (deadline) => [...unstake, pay(contract, paid, terms(deadline))],
    };
  };

  return {
    verb: t("Withdraw"),
    atPar: alone,
    pays: [lp],
    gets: alone ? assets : [],
    available: (address) => mapQuery(balance(address, lp), (inWallet) => inWallet + staked),
    previews(typed) {
      const asked = { pool: pool.pool, lp: typed.amount.toString() };
      const question = alone
        ? network.query("swap", { simulate_withdraw_one: { ...asked, asset: typed.get.id } })
        : network.query("swap", { simulate_withdraw: asked });
      return [preview(question, (receipt) => outcome(typed, receipt))];
    },
  };
}

const list = (all: AssetAmount[]) => (all.length === 0 ? t("None") : all.map(formatAmount).join(" + "));

/** An account's LP tokens of a pool: in its wallet, and staked for rewards. */
export type Liquidity = { held: bigint; staked: bigint };

/** Amounts of the pool's assets, valued in its first asset at its current prices, in units of 10^-18. */
function atPoolPrices({ assets, prices }: PoolResponse, amounts: bigint[]): bigint {
  return assets.reduce((sum, { decimals }, at) => {
    const price = parseDecimal(at === 0 ? "1" : (prices[at - 1]?.low ?? "0"));
    return sum + share(amounts[at] ?? 0n, 10n ** BigInt(36 - decimals), price);
  }, 0n);
}
