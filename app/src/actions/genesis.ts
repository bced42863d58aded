import { type Asset, mapQuery, type Network, pay } from "mars-sdk";
import type {
  DepositResponse,
  EventResponse,
  LaunchReceipt,
  TermsBaseOfAssetBaseOfAddr as Terms,
} from "mars-sdk/schema/genesis";
import { t } from "../i18n";
import { format, formatExact, min, roundUp } from "../money/amount";
import type { Exchange, Fact, Outcome, Preview } from "./exchange";
import { explain } from "./explain";
import { refund, share } from "./raise";

/** The time before the end that counts for the bonus, seconds. */
const FULL_WEIGHT = 86_400;

/** Deposits with their weight for the bonus. */
type Weighted = { amount: bigint; weight: bigint };

export const weightOf = (amount: bigint, end: number, now: number) =>
  amount * min(BigInt(Math.max(0, end - now)), BigInt(FULL_WEIGHT));

/** The launch that the treasury would accept now, with `more` deposits. */
export const simulateLaunch = (network: Network, terms: Terms, { deposits }: EventResponse, more = 0n) =>
  network.query("treasury", {
    simulate_launch: {
      asset: terms.asset,
      terms: {
        mode: terms.mode,
        deposits: (BigInt(deposits) + more).toString(),
        cap: terms.cap,
        bonus: terms.bonus,
      },
    },
  });

/** What a deposit gets from a launch. */
export function launchShare(own: Weighted, all: Weighted, receipt: LaunchReceipt, terms: Terms) {
  const [accepted, whole] = [BigInt(receipt.accepted), BigInt(terms.bonus)];
  const given = "fresh" in terms.mode ? whole : share(whole, accepted, BigInt(receipt.wanted));
  return {
    usdm: share(BigInt(receipt.usdm), own.amount, all.amount),
    refund: refund(own.amount, accepted, all.amount),
    bonus: share(given, own.weight, all.weight),
  };
}

/** The same as text, for a launch in this block. */
export function launchFacts(asset: Asset, gets: ReturnType<typeof launchShare>): Fact[] {
  const back = `${formatExact(gets.refund, asset.decimals)} ${asset.symbol}`;
  return [
    { name: t("You would get"), value: `${format(gets.usdm, 6)} USDM` },
    { name: t("Bonus over 360 days"), value: `${format(gets.bonus, 6)} XMS` },
    ...(gets.refund > 0n ? [{ name: t("Amount refunded"), value: back }] : []),
  ];
}

/** Deposits into genesis. Shows what the account's whole deposit would get. */
export function deposit(
  network: Network,
  terms: Terms,
  event: EventResponse,
  had: DepositResponse | undefined,
  now: number,
): Exchange {
  const asset = network.assetOf(terms.asset);
  const [before, weight] = [BigInt(had?.amount ?? 0), BigInt(had?.weight ?? 0)];

  const outcome = (amount: bigint, facts: Fact[], warning?: string): Outcome => ({
    pays: [{ asset, amount }],
    gets: [],
    facts,
    label: t("Deposit {amount} {symbol}", {
      amount: formatExact(amount, asset.decimals),
      symbol: asset.symbol,
    }),
    ...(warning !== undefined && { warning: { text: warning, severe: false } }),
    calls: () => [pay(network.address("genesis"), { asset, amount }, { deposit: {} })],
  });

  return {
    verb: t("Deposit"),
    payLabel: t("You deposit"),
    pays: [asset],
    gets: [],
    previews: ({ amount }) => {
      const added = weightOf(amount, event.end, now);
      const own = { amount: before + amount, weight: weight + added };
      const all = { amount: BigInt(event.deposits) + amount, weight: BigInt(event.weights) + added };
      return [
        mapQuery(simulateLaunch(network, terms, event, amount), ({ receipt, refusal }): Preview => {
          const back = {
            name: t("If nobody launches"),
            value: t("{amount} {symbol} back", {
              amount: formatExact(own.amount, asset.decimals),
              symbol: asset.symbol,
            }),
          };
          if (!receipt) {
            const why = refusal ? explain(refusal, now).problem : "";
            const warning = t("A launch would be rejected right now. {why}", { why }).trim();
            return { outcome: outcome(amount, [back], warning) };
          }
          const facts = [...launchFacts(asset, launchShare(own, all, receipt, terms)), back];
          const short = BigInt(terms.minimum) - BigInt(receipt.usdm);
          const warning =
            short > 0n
              ? t("The launch still needs deposits for {amount} USDM.", {
                  amount: format(roundUp(short, 1_000_000n), 6, 0),
                })
              : undefined;
          return { outcome: outcome(amount, facts, warning) };
        }),
      ];
    },
  };
}
