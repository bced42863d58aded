import { type AssetAmount, claimsOf, knownPools, mapQuery } from "mars-sdk";
import { underlying } from "../actions/pool-share";
import { mapAnswer, together } from "../features/figures/answer";
import { useLoans, useNotes } from "../features/loans/use-notes";
import { useLiquidity } from "../features/pools/use-liquidity";
import { t } from "../i18n";
import { type Answered, useAnswer, useAnswers, useApp, useNow } from "../state/hooks";
import { useOwnIds } from "../state/use-own-ids";
import {
  borrowed,
  foreclosed,
  foreclosedFor,
  type Holding,
  lent,
  some,
  spendable,
  staked,
  vesting,
} from "./holdings";
import { useBalances } from "./use-balances";
import { useDelegated } from "./use-delegated";

export type Section = { name: string; holdings: Answered<Holding[]> };

const joined = (answers: Answered<Holding[]>[]) =>
  mapAnswer(together(...answers), (all) => all.flat().filter(({ amounts }) => amounts.length > 0));

/** Everything that belongs to the connected account, in sections that load and fail separately. */
export function usePortfolio(address: string, remote: AssetAmount[]): Section[] {
  const wallet = mapAnswer(useBalances(address), (all) => all.map(spendable));
  return [
    { name: t("In your wallet"), holdings: wallet },
    { name: t("On other chains"), holdings: { value: remote.map(spendable) } },
    ...usePositions(address),
  ];
}

/** What the connected account has in contracts and with validators. */
export function usePositions(address: string): Section[] {
  const { network } = useApp();
  const now = useNow();
  const [usdm, xms] = [network.asset("USDM"), network.asset("XMS")];
  const queued = useAnswer(
    mapQuery(claimsOf(network, address), ({ claims }) =>
      claims.map((claim) => ({
        name: t("Claim {id} in the queue", { id: claim.id }),
        href: "/mint?way=redeem",
        amounts: some(usdm, claim.usdm),
      })),
    ),
  );
  const stakes = useAnswers(
    network.has("staking")
      ? [mapQuery(network.query("staking", { staker: { address } }), (found) => staked(xms, found, now))]
      : [],
  );
  const grants = useAnswers(
    network.has("vesting")
      ? [mapQuery(network.query("vesting", { account: { address } }), (found) => vesting(xms, found))]
      : [],
  );
  return [
    { name: t("Staking"), holdings: joined([...stakes, useDelegated(address)]) },
    { name: t("Liquidity"), holdings: joined([usePools(address)]) },
    { name: t("Lending and loans"), holdings: joined([useLending(address)]) },
    { name: t("Vesting"), holdings: joined(grants) },
    { name: t("Redemptions"), holdings: joined([queued]) },
    { name: t("Deposits"), holdings: joined([useDeposit("genesis", address), useDeposit("sale", address)]) },
  ];
}

function usePools(address: string): Answered<Holding[]> {
  const { network } = useApp();
  const pools = useAnswer(knownPools(network));
  const known = pools.value?.pools ?? [];
  const staker = useAnswer(
    network.has("incentives") ? network.query("incentives", { staker: { address } }) : undefined,
  );
  const own = new Set([...useOwnIds("pool"), ...(staker.value?.stakes ?? []).map(({ pool }) => pool)]);
  for (const { pool } of known) own.delete(pool);
  const others = useAnswers(
    pools.value ? [...own].map((pool) => network.query("swap", { pool: { pool } })) : [],
  );
  const liquidity = useLiquidity([...known, ...others.flatMap(({ value }) => value ?? [])]);
  return mapAnswer(together(liquidity, pools, ...others), ([all]) => [
    ...all.map(({ pool, held, staked }) => ({
      name: t("Pool {pool}", { pool: pool.pool }),
      href: `/pools/${pool.pool}`,
      amounts: underlying(network, pool, held + staked),
    })),
    {
      name: t("Rewards for liquidity"),
      href: "/rewards",
      amounts: some(
        network.asset("XMS"),
        all.reduce((sum, { earned }) => sum + earned, 0n),
      ),
    },
  ]);
}

function useLending(address: string): Answered<Holding[]> {
  const { network } = useApp();
  const now = useNow();
  const positions = useNotes(address);
  const matured = positions.value?.filter(({ date }) => date.date <= now) ?? [];
  const shares = useAnswers(matured.map((each) => foreclosedFor(network, each, address)));
  return mapAnswer(together(positions, together(...shares), useLoans(address)), ([notes, taken, loans]) => [
    ...notes.flatMap((each) => lent(network.asset("USDM"), each, now)),
    ...taken.flat().map(foreclosed),
    ...loans.flatMap(({ market, owed }) => borrowed(network, market.date, owed, now)),
  ]);
}

/** A deposit into the launch or the sale, and once that has ended, what can be claimed for it. */
function useDeposit(contract: "genesis" | "sale", address: string): Answered<Holding[]> {
  const { network } = useApp();
  const deployed = network.has(contract);
  const had = useAnswer(deployed ? network.query(contract, { account: { address } }) : undefined);
  const amount = BigInt(had.value?.amount ?? 0);
  const config = useAnswer(amount > 0n ? network.query(contract, { config: {} }) : undefined);
  const event = useAnswer(amount > 0n ? network.query(contract, { event: {} }) : undefined);
  const claim = useAnswer(amount > 0n ? network.query(contract, { simulate_claim: { address } }) : undefined);
  if (!deployed) return { value: [] };
  if (amount === 0n) return mapAnswer(had, () => []);
  const place =
    contract === "genesis" ? { name: t("Launch"), href: "/launch" } : { name: t("Sale"), href: "/sale" };
  return mapAnswer(together(config, event, claim), ([{ terms }, { status }, { receipt }]) => {
    const asset = network.assetOf(terms.asset);
    if (!receipt) return status === "open" ? [{ ...place, amounts: some(asset, amount) }] : [];
    const [usdm, bonus] = "usdm" in receipt ? [receipt.usdm, receipt.bonus] : ["0", "0"];
    const amounts = [
      ...some(network.asset("USDM"), usdm),
      ...some(network.asset("XMS"), BigInt(bonus) + BigInt(receipt.vesting)),
      ...some(asset, receipt.refund),
    ];
    return [{ ...place, amounts, attention: t("You can claim the proceeds of your deposit.") }];
  });
}
