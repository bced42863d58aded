// The details of an invoice, and what is wrong with them, in the user's language.

import { CheckoutError, type InvoiceDetails, type LocalPrice } from "mars-sdk";
import { t } from "../i18n";
import { UserError } from "../i18n/user-error";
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

const invalid = () => t("A value is not allowed.");

const PROBLEMS: Record<CheckoutError["reason"], (values: CheckoutError["values"]) => string> = {
  number: () => t("Enter a number above zero, without a currency sign."),
  ambiguous: (values) => t("This number is ambiguous. Write {large} or {small}.", values),
  decimals: (values) => t("Too many decimals. The maximum is {decimals}.", values),
  range: () => t("An invoice must be worth between one cent and a billion USDM."),
  old_rate: () => t("This rate is out of date."),
  source: () => t("The source gave no rate. You can type your own."),
  length: (values) => t("A text has {length} characters. The maximum is {max}.", values),
  character: (values) =>
    t("A text has the invisible character U+{code}. Type it instead of pasting it.", values),
  return_url: () => t("The return link must start with https:// and have no user name."),
  currency: invalid,
  id: invalid,
  mismatch: invalid,
  stripped: invalid,
  altered: invalid,
};

/** Gives the package's errors about a price or an invoice the reader's language. */
export const inWords = (error: unknown): unknown =>
  error instanceof CheckoutError ? new UserError(PROBLEMS[error.reason](error.values)) : error;

/** The result of reading typed text, or what is wrong with it. */
export function attempt<T>(read: () => T): { value?: T; problem?: string } {
  try {
    return { value: read() };
  } catch (error) {
    const worded = inWords(error);
    return { problem: worded instanceof UserError ? worded.message : invalid() };
  }
}
