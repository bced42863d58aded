// The details of an invoice, and what is wrong with them, in the user's language.

import { CheckoutError, type InvoiceDetails, type LocalPrice } from "mars-sdk";
import { t } from "../i18n";
import { formatExact, parseDecimal } from "../money/amount";
import type { Fact } from "./exchange";

/** 1,234.50 MXN */
export const formatLocal = ({ amount, currency }: LocalPrice) =>
  `${formatExact(parseDecimal(amount), 18, amount.split(".")[1]?.length)} ${currency}`;

export const formatRate = (rate: string, currency: string) =>
  `1 USDM = ${formatExact(parseDecimal(rate), 18)} ${currency}`;

export function detailFacts({ price, description, reference, returnUrl }: InvoiceDetails): Fact[] {
  return [
    { name: t("Shop's rate"), value: price && formatRate(price.rate, price.currency) },
    { name: t("Description"), value: description },
    { name: t("Order reference"), value: reference },
    { name: t("Return link"), value: returnUrl && new URL(returnUrl).host },
  ].flatMap(({ name, value }) => (value ? { name, value } : []));
}

/** Why a till cannot use what its user typed. */
export function chargeProblem(error: unknown): string {
  if (!(error instanceof CheckoutError)) return (error as Error).message;
  switch (error.reason) {
    case "number":
      return t("Enter a number above zero, without a currency sign.");
    case "ambiguous":
      return t("This number is ambiguous. Write {large} or {small}.", error.values);
    case "decimals":
      return t("Too many decimals. The maximum is {decimals}.", error.values);
    case "range":
      return t("An invoice must be worth between one cent and a billion USDM.");
    case "old_rate":
      return t("This rate is out of date.");
    case "length":
      return t("A text has {length} characters. The maximum is {max}.", error.values);
    case "character":
      return t("A text has the invisible character U+{code}. Type it instead of pasting it.", error.values);
    case "return_url":
      return t("The return link must start with https:// and have no user name.");
    default:
      return error.message;
  }
}

/** The result of reading typed text, or what is wrong with it. */
export function attempt<T>(read: () => T): { value?: T; problem?: string } {
  try {
    return { value: read() };
  } catch (error) {
    return { problem: chargeProblem(error) };
  }
}
