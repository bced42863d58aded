import { type Asset, type AssetAmount, balance } from "mars-sdk";
import { type FormEvent, type ReactNode, useEffect, useState } from "react";
import type { Exchange } from "../../actions/exchange";
import type { Limit, Used } from "../../actions/limit";
import { amountOf, buttonLabel, formatAmount, maxPayable, usedOfLimits } from "../../actions/preview";
import { readTolerance } from "../../actions/price-limits";
import { t } from "../../i18n";
import { useAccount, useAnswer, useApp, useProgress } from "../../state/hooks";
import { AmountField, BalanceAfter } from "../../ui/amount-field";
import { Icon } from "../../ui/marks";
import { Warning } from "../../ui/warning";
import { AccountGate } from "../account/account-gate";
import { GetAsset } from "../account/get-asset";
import { Facts } from "./facts";
import { NetworkFee, useFeeReserve } from "./network-fee";
import { busy, TransactionStatus } from "./transaction-status";
import { useExchange } from "./use-exchange";

type Props = {
  exchange: Exchange;
  /** Identifies the transaction, so that it is found again after a reload. */
  place: string;
  limits?: Limit[];
  /** Reports what counts towards the limits. */
  using?: (used: Used) => void;
  /** One of several forms of the page. Its input is not kept in the page's address, and it begins without a status. */
  secondary?: boolean;
  /** More to enter, below the amounts. */
  children?: ReactNode;
};

/** The form of every exchange: what is paid, what comes back, what it costs, and the button. */
export function ExchangeForm({ exchange, place, limits = [], using, secondary = false, children }: Props) {
  const { transactions } = useApp();
  const account = useAccount();
  const step = useProgress(place);
  const [agreed, agree] = useState(false);
  const it = useExchange(exchange, secondary, step?.stage === "waiting" || step?.stage === "done");
  const { outcome, problem, pay, get, had, stale } = it;

  const used = usedOfLimits(it, pay);
  const usedNow = Object.entries(used).join();
  // biome-ignore lint/correctness/useExhaustiveDependencies: `usedNow` stands for `used`
  useEffect(() => using?.(used), [using, usedNow]);
  useEffect(() => {
    if (secondary) transactions.clear(place);
  }, [secondary, transactions, place]);
  const type = (side: "pay" | "get") => (text: string) => {
    it.type(side, text);
    agree(false);
    transactions.clear(place);
  };
  const choose = (side: "pay" | "get") => (key: string) => {
    it.choose(side, key);
    agree(false);
  };
  const closed =
    outcome === undefined ||
    stale ||
    readTolerance(it.tolerance).problem !== undefined ||
    problem !== undefined ||
    exchange.missing !== undefined ||
    (outcome.warning?.severe === true && !agreed);
  const send = async (event: FormEvent) => {
    event.preventDefault();
    if (closed || account === undefined) return;
    await transactions.send(place, account.address, outcome.calls);
    if (transactions.progress(place)?.stage === "done") it.type("pay", "");
  };
  const reserve = useFeeReserve(exchange.available ? undefined : pay);
  const maximum = had !== undefined && reserve !== undefined && pay && maxPayable(had - reserve, pay, limits);
  const paid = amountOf(outcome?.pays, pay);
  const beside = outcome?.pays.filter((sum) => sum.asset.key !== pay?.key) ?? [];

  return (
    <form className="slip" onSubmit={(event) => void send(event)}>
      <AmountField
        label={exchange.payLabel ?? t("You pay")}
        value={it.shown("pay")}
        change={type("pay")}
        assets={exchange.pays}
        asset={pay}
        choose={choose("pay")}
        stale={stale}
        invalid={problem !== undefined}
        {...(maximum && {
          useMaximum: () => {
            type("pay")("");
            void it.fill(maximum);
          },
        })}
      >
        {pay && <BalanceAfter asset={pay} now={had} change={paid === undefined ? undefined : -paid} />}
        {beside.map((sum) => (
          <b key={sum.asset.key}>{t("and {amount}", { amount: formatAmount(sum) })}</b>
        ))}
      </AmountField>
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
      {exchange.gets.length > 0 ? (
        <AmountField
          label={t("You get")}
          value={it.shown("get")}
          {...(exchange.exactOut && { change: type("get") })}
          assets={exchange.gets}
          asset={get}
          choose={choose("get")}
          stale={stale}
        >
          {get && !exchange.getsElsewhere && <HadOf asset={get} change={amountOf(outcome?.gets, get)} />}
        </AmountField>
      ) : (
        <Several sums={outcome?.gets ?? []} />
      )}
      {children}

      <div className="says" aria-live="polite">
        {problem !== undefined && (
          <p className="note bad">
            <b>{problem.problem}</b> {problem.advice}
            {had === 0n && pay && !exchange.available && <GetAsset asset={pay} />}
          </p>
        )}
        {problem === undefined && outcome !== undefined && (
          <>
            <Facts
              of={outcome}
              tolerance={exchange.fixedTolerance ? undefined : it.tolerance}
              set={it.setTolerance}
            />
            {!busy(step) && <NetworkFee calls={outcome.calls} />}
            <Warning of={outcome} verb={exchange.verb} agreed={agreed} agree={agree} />
          </>
        )}
        {step !== undefined && <TransactionStatus step={step} />}
      </div>
      <AccountGate>
        <button type="submit" className="button main" disabled={closed || busy(step)}>
          {it.amount === 0n ? t("Enter an amount") : (exchange.missing ?? buttonLabel(exchange, outcome))}
        </button>
      </AccountGate>
    </form>
  );
}

/** The balance of the asset to receive. */
function HadOf({ asset, change }: { asset: Asset; change: bigint | undefined }) {
  const account = useAccount();
  const had = useAnswer(account && balance(account.address, asset)).value;
  return <BalanceAfter asset={asset} now={had} change={change} />;
}

/** The amounts received, where they are of several assets. */
function Several({ sums }: { sums: AssetAmount[] }) {
  if (sums.length === 0) return null;
  return (
    <div className="field">
      <div className="label">{t("You get")}</div>
      <ul className="several">
        {sums.map((sum) => (
          <li key={sum.asset.key}>{formatAmount(sum)}</li>
        ))}
      </ul>
    </div>
  );
}
