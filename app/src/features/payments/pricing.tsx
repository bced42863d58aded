// The currency in which a till charges, and its rate.

import { currencyCodes, isCurrentRate, parseRate, type Rate, sourceHost } from "mars-sdk";
import { attempt, formatRate } from "../../actions/invoice-details";
import { t } from "../../i18n";
import { formatPrice, parseDecimal } from "../../money/amount";
import { formatTime } from "../../money/time";
import { useApp, useLoad } from "../../state/hooks";
import { deviceStore } from "../../state/storage";
import { useStored } from "../../state/use-stored";
import { TextField } from "../../ui/text-field";
import { CurrencyOptions, RateCredit } from "./currencies";
import { hourlyRate, RETRY_MS } from "./rate-source";

/** `time` is when the rate was typed or confirmed, by the device's clock. `source` is a URL, or empty. */
type Settings = { currency: string; typed: string; time: number; source: string };

type Pricing = {
  /** Undefined for USDM. */
  settings: Settings | undefined;
  store: (settings: Settings | undefined) => void;
  /** It may be out of date. */
  rate?: Rate | undefined;
  problem?: string | undefined;
};

const clock = () => Math.floor(Date.now() / 1000);

/** Euros and pounds are usually quoted this way around, so it exposes a rate that was typed upside down. */
const inverse = ({ currency, value }: Rate): string =>
  `1 ${currency} = ${formatPrice(parseDecimal("1") ** 2n / parseDecimal(value))} USDM`;

export function usePricing(merchant: number): Pricing {
  const [settings, store] = useStored<Settings>(
    deviceStore,
    `pricing.${merchant}`,
    ({ currency, time }) => currencyCodes().includes(currency) && Number.isInteger(time),
  );
  const { currency = "", typed = "", time = 0, source } = settings ?? {};
  const fetched = useLoad(
    ["rate", source, currency],
    source ? () => hourlyRate(source, currency) : undefined,
    { every: RETRY_MS },
  );
  if (source) {
    const problem = fetched.error && t("The source gave no rate. You can type your own.");
    return { settings, store, rate: fetched.value, problem };
  }
  if (typed === "") return { settings, store };
  const { value: rate, problem } = attempt(() => ({ currency, value: parseRate(typed), time }));
  return { settings, store, rate, problem };
}

export function PricingFields(pricing: Pricing) {
  const { settings, store } = pricing;
  return (
    <div className="input">
      <label htmlFor="currency">{t("Currency")}</label>
      <select
        id="currency"
        value={settings?.currency ?? ""}
        onChange={({ currentTarget: { value: currency } }) =>
          store(currency ? { currency, typed: "", time: 0, source: settings?.source ?? "" } : undefined)
        }
      >
        <option value="">USDM</option>
        <CurrencyOptions />
      </select>
      {settings && <RateFields {...pricing} settings={settings} />}
    </div>
  );
}

function RateFields({ settings, store, rate, problem }: Pricing & { settings: Settings }) {
  const { currency, typed, source } = settings;
  const listed = useApp().network.file.mars.rate_sources ?? [];
  const sources = [...new Set([...listed, source])].filter(Boolean);
  return (
    <>
      {sources.length > 0 && (
        <>
          <label htmlFor="source">{t("Rate source")}</label>
          <select
            id="source"
            value={source}
            onChange={({ currentTarget }) => store({ ...settings, source: currentTarget.value })}
          >
            <option value="">{t("My own rate")}</option>
            {sources.map((url) => (
              <option key={url} value={url}>
                {sourceHost(url)}
              </option>
            ))}
          </select>
        </>
      )}
      {!source && (
        <>
          <TextField
            label={t("{currency} per USDM", { currency })}
            inputMode="decimal"
            value={typed}
            set={(typed) => store({ ...settings, typed, time: clock() })}
          />
          {rate && <p>{inverse(rate)}</p>}
        </>
      )}
      {problem && <p className="note bad">{problem}</p>}
      <p className="dim">
        {rate
          ? t("{rate}, as of {time}.", {
              rate: formatRate(rate.value, currency),
              time: formatTime(rate.time ?? 0, clock()),
            })
          : t("There is no rate for {currency} yet.", { currency })}{" "}
        <RateCredit of={rate} />
      </p>
      {rate && !isCurrentRate(rate) && (
        <p className="note bad" role="alert">
          {t("This rate is out of date.")}{" "}
          <button
            type="button"
            className="plain"
            onClick={() => store(source ? { ...settings, source: "" } : { ...settings, time: clock() })}
          >
            {source ? t("Type my own rate") : t("Keep it for another day")}
          </button>
        </p>
      )}
    </>
  );
}
