import { type Asset, balance } from "mars-sdk";
import { useEffect, useRef, useState } from "preact/compat";
import type { Exchange, Input, Outcome } from "../../actions/exchange";
import { type Explanation, explain, explainError } from "../../actions/explain";
import type { Limit } from "../../actions/limit";
import type { Maximum } from "../../actions/maximum";
import { amountOf, choosePreview, insufficientBalance } from "../../actions/preview";
import { DEFAULT_TOLERANCE, readTolerance } from "../../actions/price-limits";
import { t } from "../../i18n";
import { formatExact, formatPlain, UNKNOWN } from "../../money/amount";
import { linkName } from "../../money/located";
import { formatTyped, parseTyped } from "../../money/typed";
import { useAccount, useAnswer, useApp, useLoad, useNow, useSteadyAnswers } from "../../state/hooks";
import { useTask } from "../../ui/use-task";
import { readAddress, writeAddress } from "./form-address";
import { rehearse } from "./network-fee";
import { useQuote } from "./use-trade";

export type Side = "pay" | "get";

/** Refusals that a smaller amount avoids, and whose own figure is not that amount. */
const TOO_MUCH = [
  "collateral_short",
  "debt_cap",
  "liquidity_short",
  "share_limit",
  "account_cap",
  "refund_limit",
];

/** The input of an exchange form, and its preview by the chain. The address keeps it unless it is `secondary`, or being `sent`. */
export function useExchange(
  exchange: Exchange,
  secondary: boolean,
  sent: boolean,
  search = location.search,
  limits: Limit[] = [],
) {
  const app = useApp();
  const { live, network } = app;
  const account = useAccount();
  const now = useNow();
  const [before] = useState(() => readAddress(secondary ? "" : search, exchange.pays, exchange.gets));
  const [side, setSide] = useState<Side>(exchange.exactOut ? before.side : "pay");
  const [text, setText] = useState(
    exchange.start && before.pay ? formatTyped(exchange.start, before.pay.decimals) : before.text,
  );
  const [keys, setKeys] = useState({ pay: before.pay?.key, get: before.get?.key });
  const [tolerance, setTolerance] = useState(DEFAULT_TOLERANCE);

  const pay = chosen(exchange.pays, keys.pay);
  const get = chosen(exchange.gets, keys.get);
  const field = side === "pay" ? pay : get;
  const parsed = parseTyped(text, field?.decimals ?? 0);
  const amount = typeof parsed === "bigint" ? parsed : 0n;
  const typed: Input | undefined = pay && {
    side,
    amount,
    pay,
    get: get ?? pay,
    tolerance: readTolerance(tolerance).points,
  };
  const asked = typed !== undefined && amount > 0n;
  const previews = asked ? exchange.previews(typed) : [];
  const answers = useSteadyAnswers(previews);
  const { trade } = exchange;
  const request = asked ? trade?.request(typed) : undefined;
  const traded = useQuote(
    [trade?.name, request],
    trade && request && ((chain, network) => trade.quote(chain, network, request)),
  );
  const all = [
    ...(asked && trade && traded.value !== undefined ? trade.read(traded.value, typed) : []),
    ...answers.flatMap(({ value, error }) => (error === undefined && value) || []),
  ];
  const quoting =
    asked && exchange.trade !== undefined && traded.value === undefined && traded.error === undefined;
  const settled = quoting ? {} : choosePreview(all, exchange.choice?.way);
  const ways = quoting
    ? []
    : [...new Set(all.flatMap(({ way }) => way ?? []))].map((way) => choosePreview(all, way));
  const other = settled.outcome?.pays.find(({ asset }) => asset.key !== pay?.key)?.asset;
  const hadOther = useAnswer(account && other && balance(account.address, other)).value;
  const had = useAnswer(
    account && pay && (exchange.available?.(account.address) ?? balance(account.address, pay)),
  ).value;

  const isEdited = useRef(false);
  // A reload must not offer an amount again that is on its way.
  const linked = amount > 0n && !sent ? formatPlain(amount, field?.decimals ?? 0) : "";
  const [paid, got] = [pay && linkName(pay), get && linkName(get)];
  useEffect(() => {
    if (!secondary && (linked !== "" || location.search !== "" || isEdited.current))
      writeAddress(side, linked, paid, got);
  }, [side, linked, paid, got, secondary]);

  const findMaximum = async (): Promise<Maximum | undefined> => {
    if (!account || !typed) return undefined;
    const { address } = account;
    const affords = async ({ calls, memo }: Outcome) => !(await rehearse(app, address, calls, memo)).failure;
    const { maximumOf } = await import("../../actions/maximum");
    return maximumOf({ chain: live, network, address, affords }, exchange, typed, limits);
  };
  const filling = useTask(findMaximum);
  const filled = filling.value;
  useEffect(() => filled && setText(formatTyped(filled.amount, filled.asset.decimals)), [filled]);
  const edit = () => {
    isEdited.current = true;
    // A slow Max must overwrite nothing.
    filling.reset();
  };
  const type = (where: Side, value: string) => {
    edit();
    setSide(where);
    setText(value);
  };

  const wrong: Explanation | undefined =
    typeof parsed === "string" ? { problem: parsed, advice: "" } : undefined;
  const contract = network.contractAt(previews[0]?.shownAs.contract ?? "");
  const refused = settled.refusal && {
    ...explain(settled.refusal, now, contract),
    ...(settled.advice && { advice: settled.advice }),
  };
  const lacksOther = insufficientBalance(settled.outcome, hadOther, other);
  const isTooMuch = !trade && (lacksOther || TOO_MUCH.includes(settled.refusal?.code ?? ""));
  const maximum = useLoad(
    ["maximum", account?.address, previews[0]?.key],
    isTooMuch ? findMaximum : undefined,
  ).value;
  const failed = [traded, ...answers].find((answer) => answer.error !== undefined);
  const failure = failed && explainError(failed.cause ?? failed.error, now, contract);
  const unquoted: Explanation | undefined =
    asked &&
    !settled.outcome &&
    (failure !== undefined || (exchange.trade ? !quoting : previews.length === 0 && get !== undefined))
      ? {
          problem: t("There is no quote for this."),
          details: failure?.details,
          advice: failure
            ? `${failure.problem} ${failure.advice}`
            : settled.tooLarge
              ? t("Enter a smaller amount.")
              : settled.way === "swap"
                ? t("No pools connect these two assets.")
                : "",
        }
      : undefined;
  const stale = [traded, ...answers].some((answer) => answer.stale);
  const waiting = quoting || stale || answers.length < previews.length;
  return {
    ...settled,
    ways,
    side,
    pay,
    get,
    had,
    /** The second asset to pay, if the account has too little of it. */
    lacking: lacksOther && other,
    amount,
    tolerance,
    setTolerance,
    stale,
    /** What a field without an amount shows. A quote that is missing is not one of 0. */
    blank: filling.busy ? "…" : !asked ? "0" : waiting ? "…" : UNKNOWN,
    /** The largest payment that would be accepted, once this one is too large. */
    maximum: maximum?.isAccepted ? maximum : undefined,
    /** What Max has left for network fees. */
    kept: filled?.keeps ? { asset: filled.asset, amount: filled.keeps } : undefined,
    /** Why the exchange is impossible; nothing before something is entered. */
    problem:
      text === ""
        ? filling.error === undefined
          ? undefined
          : explainError(filling.error, now)
        : (wrong ?? insufficientBalance(settled.outcome, had, pay) ?? lacksOther ?? refused ?? unquoted),
    /** The text of a field: the input, or the amount that the chain gives. */
    shown(where: Side): string {
      if (side === where) return text;
      const [sums, asset] = where === "pay" ? [settled.outcome?.pays, pay] : [settled.outcome?.gets, get];
      const told = amountOf(sums, asset);
      if (told === undefined || asset === undefined) return "";
      // No separators where it can be edited: 12,500 without its last digit would be read as 12.5.
      return (exchange.exactOut ? formatTyped : formatExact)(told, asset.decimals);
    },
    type,
    /** Enters the maximum in the field to pay, which must be the current one. */
    fill: filling.run,
    /** Choosing the asset of the other field swaps the two, and the amount stays with its asset. */
    choose(where: Side, key: string): void {
      edit();
      const other = where === "pay" ? "get" : "pay";
      if (keys[other] === key) {
        if (exchange.exactOut) setSide(side === "pay" ? "get" : "pay");
        else setText("");
      }
      setKeys({ ...keys, [other]: keys[other] === key ? keys[where] : keys[other], [where]: key });
    },
  };
}

const chosen = (assets: Asset[], key: string | undefined) =>
  assets.find((asset) => asset.key === key) ?? assets[0];
