import { currencyCodes, isCurrentRate, type Rate, sourceHost } from "mars-sdk";
import { useState } from "preact/compat";
import { formatRate } from "../../actions/invoice-details";
import { listOf, t } from "../../i18n";
import { format, parseDecimal } from "../../money/amount";
import { formatTime } from "../../money/time";
import { useLoad, useNow } from "../../state/hooks";
import { deviceStore } from "../../state/storage";
import { useStored } from "../../state/use-stored";
import { Sheet } from "../../ui/sheet";
import { CurrencyOptions, RateCredit } from "../payments/currencies";
import { hourlyRate, RETRY_MS } from "../payments/rate-source";

async function firstCurrentRate(sources: string[], currency: string): Promise<Rate | null> {
  for (const source of sources) {
    const rate = await hourlyRate(source, currency).catch(() => undefined);
    if (rate && isCurrentRate(rate)) return rate;
  }
  return null;
}

function converted(dollars: bigint, { currency, value }: Rate): string {
  const { maximumFractionDigits } = new Intl.NumberFormat("en", {
    style: "currency",
    currency,
  }).resolvedOptions();
  return `≈ ${format(dollars * parseDecimal(value), 6 + 18, maximumFractionDigits)} ${currency}`;
}

/** A value in millionths of a dollar, in the currency that the user chooses. Until then, no source is contacted. */
export default function LocalValue({ dollars, sources }: { dollars: bigint; sources: string[] }) {
  const [currency, store] = useStored<string>(deviceStore, "currency", (code) =>
    currencyCodes().includes(code),
  );
  const [open, setOpen] = useState(false);
  const now = useNow();
  const { value } = useLoad(
    ["local rate", currency],
    currency ? () => firstCurrentRate(sources, currency) : undefined,
    { every: RETRY_MS },
  );
  const rate = value && isCurrentRate(value) ? value : undefined;
  const waiting = value === undefined ? "…" : t("No current rate for {currency}", { currency });
  return (
    <>
      <button type="button" className="figure" aria-haspopup="dialog" onClick={() => setOpen(true)}>
        {rate ? converted(dollars, rate) : currency ? waiting : t("Show in my currency")}
      </button>
      <RateCredit of={rate} />
      {open && (
        <Sheet title={t("Show in my currency")} close={() => setOpen(false)}>
          <div className="input">
            <label htmlFor="currency">{t("Currency")}</label>
            <select
              id="currency"
              value={currency ?? ""}
              onChange={(event) => store(event.currentTarget.value || undefined)}
            >
              <option value="">{t("Only US dollars")}</option>
              <CurrencyOptions />
            </select>
            {currency && (
              <p role="status">
                {rate
                  ? t("{rate}, as of {time}.", {
                      rate: formatRate(rate.value, currency),
                      time: formatTime(rate.time ?? now, now),
                    })
                  : waiting}
              </p>
            )}
            <p className="dim">
              {t(
                "The figure is approximate, and shops set their own rates. This device gets the rate from {hosts}.",
                {
                  hosts: listOf(sources.flatMap((url) => sourceHost(url) ?? [])),
                },
              )}
            </p>
          </div>
        </Sheet>
      )}
    </>
  );
}
