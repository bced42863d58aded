import { type Asset, balance } from "mars-sdk";
import { useEffect, useRef, useState } from "preact/compat";
import type { Exchange, Input } from "../../actions/exchange";
import { type Explanation, explain } from "../../actions/explain";
import { largestAccepted } from "../../actions/largest";
import { amountOf, choosePreview, insufficientBalance } from "../../actions/preview";
import { DEFAULT_TOLERANCE, readTolerance } from "../../actions/price-limits";
import { t } from "../../i18n";
import { formatExact, formatPlain, UNKNOWN } from "../../money/amount";
import { linkName } from "../../money/located";
import { formatTyped, parseTyped } from "../../money/typed";
import { useAccount, useAnswer, useApp, useNow, useSteadyAnswers } from "../../state/hooks";
import { readAddress, writeAddress } from "./form-address";
import { useQuote } from "./use-trade";

export type Side = "pay" | "get";

/** The input of an exchange form, and its preview by the chain. The address keeps it unless it is `secondary`, or being `sent`. */
export function useExchange(exchange: Exchange, secondary: boolean, sent: boolean, search = location.search) {
  const { live, network } = useApp();
  const account = useAccount();
  const now = useNow();
  const [before] = useState(() => readAddress(secondary ? "" : search, exchange.pays, exchange.gets));
  const [side, setSide] = useState<Side>(exchange.exactOut ? before.side : "pay");
  const [text, setText] = useState(before.text);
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

  /** Counts what the user does, so that a slow maximum overwrites nothing. */
  const edits = useRef(0);
  // A reload must not offer an amount again that is on its way.
  const linked = amount > 0n && !sent ? formatPlain(amount, field?.decimals ?? 0) : "";
  const [paid, got] = [pay && linkName(pay), get && linkName(get)];
  useEffect(() => {
    if (!secondary && (linked !== "" || location.search !== "" || edits.current > 0))
      writeAddress(side, linked, paid, got);
  }, [side, linked, paid, got, secondary]);

  const type = (where: Side, value: string) => {
    edits.current++;
    setSide(where);
    setText(value);
  };

  const wrong: Explanation | undefined =
    typeof parsed === "string" ? { problem: parsed, advice: "" } : undefined;
  const contract = network.contractAt(previews[0]?.shownAs.contract ?? "");
  const refused = settled.refusal && explain(settled.refusal, now, contract);
  const failure = [traded, ...answers].find((answer) => answer.error !== undefined)?.error;
  const unquoted =
    asked &&
    !settled.outcome &&
    (failure !== undefined || (exchange.trade ? !quoting : previews.length === 0 && get !== undefined))
      ? {
          problem: t("There is no quote for this."),
          advice:
            failure ??
            (settled.tooLarge
              ? t("Enter a smaller amount.")
              : settled.way === "swap"
                ? t("No pools connect these two assets.")
                : ""),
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
    amount,
    tolerance,
    setTolerance,
    stale,
    /** What a field without an amount shows. A quote that is missing is not one of 0. */
    blank: !asked ? "0" : waiting ? "…" : UNKNOWN,
    /** Why the exchange is impossible; nothing before something is entered. */
    problem:
      text === ""
        ? undefined
        : (wrong ??
          insufficientBalance(settled.outcome, had, pay) ??
          insufficientBalance(settled.outcome, hadOther, other) ??
          refused ??
          unquoted),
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
    /** Enters `most` as the amount to pay, and then lowers it if a contract limits it. */
    async fill(most: bigint): Promise<void> {
      if (typed === undefined) return;
      const enter = (units: bigint) => type("pay", formatTyped(units, typed.pay.decimals));
      enter(most);
      const edit = edits.current;
      const paying = (amount: bigint): Input => ({ ...typed, side: "pay", amount });
      if (!(await exchange.capped?.(paying(most), live))) return;
      const accepts = async (amount: bigint) => {
        const found = await Promise.all(exchange.previews(paying(amount)).map((each) => live.query(each)));
        return found.some(({ outcome }) => outcome !== undefined);
      };
      // If the node fails, the preview of `most` says so.
      const accepted = await largestAccepted(most, accepts).catch(() => 0n);
      if (accepted > 0n && edit === edits.current) enter(accepted);
    },
    /** Choosing the asset of the other field swaps the two, and the amount stays with its asset. */
    choose(where: Side, key: string): void {
      edits.current++;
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
