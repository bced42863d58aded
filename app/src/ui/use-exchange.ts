import { useEffect, useState } from "react";
import { balance, type Exchange, type Input } from "../actions/exchange";
import { type Explanation, explain } from "../actions/explain";
import { amountOf, choosePreview, insufficientBalance } from "../actions/preview";
import { DEFAULT_TOLERANCE, readTolerance } from "../actions/price-limits";
import type { Asset } from "../chain/network";
import { formatExact, parseTyped } from "../money/amount";
import { readAddress, writeAddress } from "./form-address";
import { useAccount, useAnswer, useAnswers, useNow } from "./hooks";

export type Side = "pay" | "get";

/** The input of an exchange form, and its preview by the chain. The address keeps it unless it is `secondary`. */
export function useExchange(exchange: Exchange, secondary: boolean) {
  const account = useAccount();
  const now = useNow();
  const [before] = useState(() =>
    readAddress(secondary ? "" : location.search, exchange.pays, exchange.gets),
  );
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
  const answers = useAnswers(asked ? exchange.previews(typed) : []);
  const settled = asked
    ? choosePreview(
        exchange,
        typed,
        answers.map((answer) => answer.value),
      )
    : {};
  const had = useAnswer(
    account && pay && (exchange.available?.(account.address) ?? balance(account.address, pay)),
  ).value;

  useEffect(() => {
    if (!secondary && (text !== "" || location.search !== "")) writeAddress(side, text, pay, get);
  }, [side, text, pay, get, secondary]);

  const wrong: Explanation | undefined =
    typeof parsed === "string" ? { problem: parsed, advice: "" } : undefined;
  const refused = settled.refusal && explain(settled.refusal, now);
  return {
    ...settled,
    pay,
    get,
    had,
    amount,
    tolerance,
    setTolerance,
    stale: answers.some((answer) => answer.stale),
    /** Why the exchange is impossible; nothing before something is entered. */
    problem: text === "" ? undefined : (wrong ?? insufficientBalance(settled.outcome, had, pay) ?? refused),
    /** The text of a field: the input, or the amount that the chain gives. */
    shown(where: Side): string {
      if (side === where) return text;
      const [sums, asset] = where === "pay" ? [settled.outcome?.pays, pay] : [settled.outcome?.gets, get];
      const told = amountOf(sums, asset);
      return told === undefined || asset === undefined ? "" : formatExact(told, asset.decimals);
    },
    type(where: Side, value: string): void {
      setSide(where);
      setText(value);
    },
    /** Choosing the asset of the other field swaps the two. */
    choose(where: Side, key: string): void {
      const other = where === "pay" ? "get" : "pay";
      setKeys({ ...keys, [other]: keys[other] === key ? keys[where] : keys[other], [where]: key });
    },
  };
}

const chosen = (assets: Asset[], key: string | undefined) =>
  assets.find((asset) => asset.key === key) ?? assets[0];
