import { currencyCodes, type Rate } from "mars-sdk";
import { language } from "../../i18n/language";
import { CREDITS } from "./rate-source";

export function CurrencyOptions() {
  const names = new Intl.DisplayNames(language, { type: "currency" });
  return currencyCodes().map((code) => (
    <option key={code} value={code}>
      {code} · {names.of(code)}
    </option>
  ));
}

/** The link that a rate's source requires, if any. */
export function RateCredit({ of }: { of: Rate | undefined }) {
  const credit = CREDITS.get(of?.source ?? "");
  return (
    credit && (
      <a href={credit.href} target="_blank" rel="noreferrer" lang="en">
        {credit.text}
      </a>
    )
  );
}
