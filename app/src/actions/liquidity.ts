import type { Asset, Network } from "../chain/network";
import { mapQuery, type Query } from "../chain/query";
import type {
  ExecuteMsg,
  PoolResponse,
  ProvideReceipt,
  ReceiveMsg,
  WithdrawReceipt,
} from "../chain/schema/swap";
import { formatExact, formatShare, min } from "../money/amount";
import type { Call } from "../wallet/sign";
import {
  type AssetAmount,
  balance,
  type Exchange,
  type Input,
  minOut,
  type Outcome,
  pay,
  preview,
} from "./exchange";

/** Lifetime of the allowance, seconds; the same transaction uses it. */
const ALLOWANCE_LIFETIME = 120;

const sums = (assets: Asset[], amounts: bigint[]): AssetAmount[] =>
  assets.flatMap((asset, at) => (amounts[at] ? [{ asset, amount: amounts[at] }] : []));

/** The LP token of a pool. */
export const shares = (pool: PoolResponse): Asset => ({
  id: { cw20: pool.lp_token },
  key: `cw20:${pool.lp_token}`,
  symbol: "LP",
  name: `LP token of pool ${pool.pool}`,
  decimals: 6,
});

/**
 * Adds liquidity: every asset in the proportion of the pool, or one of them alone. `staked`: the LP tokens go to the
 * rewards contract, which credits them to the sender.
 */
export function provide(network: Network, pool: PoolResponse, alone: boolean, staked = false): Exchange {
  const contract = network.address("swap");
  const assets = pool.assets.map((each) => network.assetOf(each.asset));
  const lp = shares(pool);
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
      facts: [
        {
          name: "Share of the pool",
          value: formatShare(out, BigInt(receipt.lp_supply)),
        },
        { name: "Fee for an unbalanced amount", value: list(fees) },
        { name: "Minimum received", value: `${formatExact(floor, 6)} LP` },
      ],
      label: `Provide ${staked ? "and stake " : ""}${list(paid)}`,
      calls: (deadline) => {
        const terms = { pool: pool.pool, amounts: receipt.amounts, min_lp: floor.toString(), deadline };
        return provided(contract, paid, { ...terms, ...(recipient !== undefined && { recipient }) });
      },
    };
  };

  return {
    verb: "Provide",
    pays: assets,
    gets: [lp],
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

/** Removes liquidity: a share of every asset, or all of it in one. */
export function withdraw(network: Network, pool: PoolResponse, alone: boolean): Exchange {
  const contract = network.address("swap");
  const assets = pool.assets.map((each) => network.assetOf(each.asset));
  const lp = shares(pool);

  const outcome = (typed: Input, receipt: WithdrawReceipt): Outcome => {
    const outs = receipt.amounts.map(BigInt);
    const floors = outs.map((amount) => minOut(amount, typed.tolerance));
    const paid = { asset: lp, amount: typed.amount };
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
        { name: "Fee for an unbalanced amount", value: list(sums(assets, receipt.fees.map(BigInt))) },
        { name: "Minimum received", value: list(sums(assets, floors)) },
      ],
      label: `Withdraw ${formatExact(typed.amount, lp.decimals)} LP`,
      calls: (deadline) => [pay(contract, paid, terms(deadline))],
    };
  };

  return {
    verb: "Withdraw",
    pays: [lp],
    gets: alone ? assets : [],
    previews(typed) {
      const asked = { pool: pool.pool, lp: typed.amount.toString() };
      const question = alone
        ? network.query("swap", { simulate_withdraw_one: { ...asked, asset: typed.get.id } })
        : network.query("swap", { simulate_withdraw: asked });
      return [preview(question, (receipt) => outcome(typed, receipt))];
    },
  };
}

const list = (all: AssetAmount[]) =>
  all.length === 0
    ? "None"
    : all.map(({ asset, amount }) => `${formatExact(amount, asset.decimals)} ${asset.symbol}`).join(" + ");

/** An account's share of a pool. */
export function owned(pool: PoolResponse, address: string): Query<{ lp: bigint; amounts: bigint[] }> {
  const supply = BigInt(pool.lp_supply);
  return mapQuery(balance(address, shares(pool)), (lp) => ({
    lp,
    amounts: pool.reserves.map((reserve) =>
      supply === 0n ? 0n : (BigInt(reserve) * min(lp, supply)) / supply,
    ),
  }));
}
