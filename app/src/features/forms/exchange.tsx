import type { Way } from "mars-sdk";
import { balance } from "mars-sdk";
import {
  type ComponentProps,
  type FormEvent,
  type ReactNode,
  useEffect,
  useLayoutEffect,
  useRef,
} from "preact/compat";
import type { Exchange } from "../../actions/exchange";
import type { Limit, Used } from "../../actions/limit";
import { amountOf, buttonLabel, formatAmount, usedOfLimits } from "../../actions/preview";
import { joinWarnings, readTolerance } from "../../actions/price-limits";
import { WAY_NAMES, WAY_VERBS } from "../../actions/trade";
import { t } from "../../i18n";
import { chainOf, feeDenom } from "../../money/located";
import { formatTyped } from "../../money/typed";
import { useAccount, useAnswer, useApp, useProgress } from "../../state/hooks";
import { InView } from "../../ui/in-view";
import { Icon } from "../../ui/marks";
import { Details } from "../../ui/problem";
import { AccountGate } from "../account/account-gate";
import { GetAsset } from "../account/get-asset";
import { AmountField, BalanceAfter } from "./amount-field";
import { Facts } from "./facts";
import { NetworkFee, useRehearsal } from "./network-fee";
import { OnItsChain } from "./on-its-chain";
import { Review, useReviewer } from "./review";
import { Sums } from "./sums";
import { busy, Failed, TransactionStatus } from "./transaction-status";
import { useExchange } from "./use-exchange";
import { useStranded } from "./use-stranded";
import { useValued } from "./use-valued";
import { useConsent, Warning } from "./warning";
import { Ways } from "./ways";

type Props = {
  exchange: Exchange;
  /** Identifies the transaction, so that it is found again after a reload. */
  place: string;
  /** What tells its payments from equal ones at the same place, such as the recipient or the loan. */
  subject?: string;
  limits?: Limit[];
  /** Reports what counts towards the limits, and by which way. */
  using?: (used: Used, way?: Way) => void;
  /** One of several forms of the page. Its input is not kept in the page's address, and it begins without a status. */
  secondary?: boolean;
  /** The input to start with, as in an address, where it is not that of the page. */
  search?: string;
  /** What to read or choose before the amounts. */
  above?: ReactNode;
  /** Takes the place of the button while the wallet cannot sign. */
  gate?: ReactNode;
  /** More to enter, below the amounts. */
  children?: ReactNode;
};

/** The form of every exchange: what is paid, what comes back, what it costs, and the button. */
export function ExchangeForm({
  exchange,
  place,
  subject,
  limits = [],
  using,
  secondary = false,
  search,
  above,
  gate,
  children,
}: Props) {
  const { network, transactions } = useApp();
  const account = useAccount();
  const step = useProgress(place);
  const it = useExchange(
    exchange,
    secondary,
    step?.stage === "waiting" || step?.stage === "done",
    search,
    limits,
  );
  const { problem, pay, get, had, stale, way } = it;
  const valued = useValued(exchange.atPar ? it.outcome : undefined);
  const quote = valued ?? it.outcome;
  // The package's own quotes have the same warning only for a mint.
  const isWarned = quote?.valued && (way === "mint" || way === undefined);
  const { terms: outcome, waits } = useStranded(
    quote && !isWarned ? { ...quote, warning: joinWarnings(quote.warning, exchange.warning) } : quote,
    get,
  );
  const [agreed, agree] = useConsent(outcome?.warning);
  const [reviewer, setReviewer] = useReviewer(step);

  const used = usedOfLimits(it, pay);
  const usedNow = Object.entries(used).join();
  // biome-ignore lint/correctness/useExhaustiveDependencies: `usedNow` stands for `used`
  useEffect(() => using?.(used, way), [using, usedNow, way]);
  useEffect(() => {
    if (secondary) transactions.clear(place);
  }, [secondary, transactions, place]);
  // A receipt that was shown here must not greet the next visit.
  useEffect(
    () => () => {
      if (!secondary && step?.stage === "done" && transactions.progress(place) === step)
        transactions.clear(place);
    },
    [secondary, step, transactions, place],
  );
  // Unlike the messages, this does not change with the quote, so it identifies the payment in any tab.
  const input = [it.side, it.amount, pay?.key, get?.key, subject].join(" ");
  // However late a success comes, and from whichever tab, the form must not offer the same payment again.
  const hasStatus = useRef(!secondary);
  useLayoutEffect(() => {
    hasStatus.current ||= busy(step);
    const latest = transactions.progress(place);
    if (hasStatus.current && latest?.stage === "done" && latest.input === input) it.type("pay", "");
  });
  const type = (side: "pay" | "get") => (text: string) => {
    it.type(side, text);
    agree(false);
    transactions.clear(place);
  };
  const choose = (side: "pay" | "get") => (key: string) => {
    if (key === it[side]?.key) return;
    it.choose(side, key);
    exchange.choice?.choose(undefined);
    agree(false);
  };
  const checked = exchange.atPar ? valued && outcome : outcome;
  const possible = problem === undefined && exchange.missing === undefined ? checked : undefined;
  const rehearsal = useRehearsal(gate || busy(step) ? undefined : possible?.calls, { memo: possible?.memo });
  const slips = !exchange.fixedTolerance && !outcome?.exact;
  const closed =
    Boolean(gate) ||
    possible === undefined ||
    stale ||
    waits ||
    (slips && readTolerance(it.tolerance).problem !== undefined) ||
    rehearsal.failure !== undefined ||
    !agreed;
  const review = (event: FormEvent) => {
    event.preventDefault();
    if (!closed) setReviewer(account?.address);
  };
  const paid = amountOf(outcome?.pays, pay);
  const fits = stale || busy(step) ? undefined : (it.ways.find((each) => each.fits)?.fits ?? it.maximum);
  const canExit = !outcome && !busy(step) && it.ways.some((each) => each.way === "exit" && each.outcome);
  const beside = outcome?.pays.filter((sum) => sum.asset.key !== pay?.key) ?? [];

  return (
    <form className="slip" onSubmit={review}>
      {above}
      <AmountField
        label={exchange.payLabel ?? t("You pay")}
        value={it.shown("pay")}
        blank={it.blank}
        amount={it.side === "pay" ? it.amount : paid}
        change={type("pay")}
        assets={exchange.pays}
        asset={pay}
        choose={choose("pay")}
        routes={exchange.trade && "back"}
        sold={exchange.trade !== undefined && get?.symbol !== "USDM"}
        stale={stale}
        invalid={problem !== undefined}
        {...(had && {
          useMaximum: () => {
            type("pay")("");
            void it.fill();
          },
        })}
      >
        {pay && (
          <BalanceAfter
            asset={pay}
            now={had}
            change={paid === undefined ? undefined : -paid}
            fee={exchange.available ? undefined : rehearsal.fee}
          />
        )}
      </AmountField>
      <Sums label={t("You also pay")} of={stale && get ? [] : beside} />
      {get && exchange.pays.some(({ key }) => key === get.key) && exchange.gets.length > 1 && (
        <button
          type="button"
          className="round turn"
          aria-label={t("Reverse the direction")}
          onClick={() => choose("pay")(get.key)}
        >
          <Icon name="swap" />
        </button>
      )}
      {exchange.gets.length > 0 && (
        <AmountField
          label={exchange.getLabel ?? t("You get")}
          value={it.shown("get")}
          blank={it.blank}
          amount={it.side === "get" ? it.amount : amountOf(outcome?.gets, get)}
          {...(exchange.exactOut && { change: type("get") })}
          assets={exchange.gets}
          asset={get}
          choose={choose("get")}
          routes={exchange.trade && "out"}
          stale={stale}
        >
          {get && !exchange.getLabel && (
            <OnItsChain asset={get}>
              <HadOf
                asset={get}
                change={amountOf(outcome?.gets, get)}
                fee={chainOf(get)?.file === chainOf(pay)?.file ? rehearsal.fee : undefined}
              />
            </OnItsChain>
          )}
        </AmountField>
      )}
      <Sums
        label={get ? t("You also get") : t("You get")}
        of={outcome?.gets.filter(({ asset }) => asset.key !== get?.key && !(stale && get)) ?? []}
      />

      {children}

      <div className="problem" aria-live="polite">
        {/* Once the transaction is in a block, the same amount may be refused. */}
        {problem !== undefined && !busy(step) && (
          <div className="note bad">
            <b>{problem.problem}</b> {problem.advice}
            {had !== undefined && had < (paid ?? 1n) && pay && !exchange.available && (
              <GetAsset asset={pay} />
            )}
            {it.lacking && <GetAsset asset={it.lacking} />}
            <Details of={problem.details} />
          </div>
        )}
        {canExit && <p className="note">{t("You can still cash out: select it below.")}</p>}
        {fits && (
          <p className="note">
            <b>
              {it.maximum
                ? t("The maximum is {amount}.", { amount: formatAmount(fits) })
                : t("The treasury still takes {amount}.", { amount: formatAmount(fits) })}
            </b>{" "}
            <button
              type="button"
              className="plain"
              onClick={() => type("pay")(formatTyped(fits.amount, fits.asset.decimals))}
            >
              {t("Use this amount")}
            </button>
          </p>
        )}
        {!possible && exchange.warning && <p className="note warn">{exchange.warning.text}</p>}
        {possible && (
          <Warning of={possible} verb={way ? WAY_VERBS[way] : exchange.verb} agreed={agreed} agree={agree} />
        )}
        {it.kept && (
          <p className="note">
            {t("Max keeps {amount} for network fees, since you have no other coin to pay them.", {
              amount: formatAmount(it.kept),
            })}
          </p>
        )}
        {rehearsal.failure?.kind === "no fee" && pay && feeDenom(network, pay) && !it.kept && (
          <p className="note">{t("Max enters an amount that leaves enough for network fees.")}</p>
        )}
        {rehearsal.failure && <Failed why={rehearsal.failure} />}
      </div>
      <Ways
        wanted={stale ? outcome?.gets[0]?.asset : get}
        of={it.ways}
        side={it.side}
        chosen={way}
        choose={(next) => {
          exchange.choice?.choose(next);
          agree(false);
        }}
      />
      <div className="says" aria-live="polite">
        {possible && outcome && (
          <>
            <Facts
              of={outcome}
              tolerance={slips ? it.tolerance : undefined}
              set={(text) => {
                it.setTolerance(text);
                agree(false);
              }}
            />
            {!gate && !busy(step) && !rehearsal.failure && (
              <NetworkFee of={rehearsal} terms={exchange.available ? undefined : outcome} />
            )}
          </>
        )}
        {step !== undefined && (
          <InView on={step.stage}>
            <TransactionStatus step={step} earlier={it.amount > 0n && step.input !== input} />
          </InView>
        )}
      </div>
      {gate ?? (
        <AccountGate>
          <button type="submit" className="button main" disabled={closed || busy(step)}>
            {it.amount === 0n ? t("Enter an amount") : (exchange.missing ?? buttonLabel(exchange, outcome))}
          </button>
        </AccountGate>
      )}
      {!gate && account && reviewer === account.address && (
        <Review
          current={
            possible && {
              ...possible,
              payLabel: exchange.payLabel,
              getLabel: exchange.getLabel,
              facts: [...(way ? [{ name: t("Way"), value: WAY_NAMES[way] }] : []), ...possible.facts],
            }
          }
          consented={agreed}
          confirm={(confirmed) => void transactions.send(place, account.address, { ...confirmed, input })}
          close={() => setReviewer(undefined)}
        />
      )}
    </form>
  );
}

/** The balance of the asset to receive. */
function HadOf(props: Omit<ComponentProps<typeof BalanceAfter>, "now">) {
  const account = useAccount();
  const had = useAnswer(account && balance(account.address, props.asset)).value;
  return <BalanceAfter {...props} now={had} />;
}
