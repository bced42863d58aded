import { allPauses } from "mars-sdk";
import type { DateResponse } from "mars-sdk/schema/fixed-income";
import { borrowApr, borrowable, lendApr, lendable, providerApr } from "../../actions/note-pool";
import { t } from "../../i18n";
import { format, formatShare, percent, UNKNOWN } from "../../money/amount";
import { formatDate, formatDuration } from "../../money/time";
import { useAnswer, useApp, useNow } from "../../state/hooks";

type Props = {
  /** The maturities to list. One that is not among `markets` has not been opened. */
  dates: number[];
  markets: DateResponse[];
  /** Shows what providers earn, in place of what lenders do. */
  providing: boolean;
  chosen: number | undefined;
  choose: (date: number) => void;
};

/** Each maturity with its rates and liquidity. */
export function Markets({ dates, markets, providing, chosen, choose }: Props) {
  const { network } = useApp();
  const accepted = useAnswer(network.query("fixed-income", { collateral: {} })).value?.collateral;
  const pauses = useAnswer(allPauses(network, "fixed-income")).value?.pauses;
  // Each of the contract's switches stops borrowing, but a market is not `closed` for all of them.
  const isPaused = pauses?.some(({ paused }) => paused);
  const now = useNow();
  return (
    <fieldset className="markets" aria-label={t("Maturity")}>
      {dates.map((date) => {
        const market = markets.find((each) => each.date === date);
        return (
          <button key={date} type="button" aria-pressed={date === chosen} onClick={() => choose(date)}>
            <Cell
              name={t("Maturity")}
              value={formatDate(date, now)}
              note={t("in {duration}", { duration: formatDuration(date - now) })}
            />
            {market && !market.closed ? (
              <>
                <Side
                  name={t("Borrow APR")}
                  rate={t("from {percent}", { percent: percent(borrowApr(market.borrow_rate, date - now)) })}
                  available={isPaused ? 0n : pauses && accepted && borrowable(market, accepted, now)}
                />
                {providing ? (
                  <Cell
                    name={t("Provider APR")}
                    value={upTo(providerApr(market, now))}
                    note={t("{percent} lent out", {
                      percent: formatShare(BigInt(market.notes), BigInt(market.notes) + BigInt(market.cash)),
                    })}
                  />
                ) : (
                  <Side
                    name={t("Lend APR")}
                    rate={upTo(lendApr(market, now))}
                    available={lendable(market, now)}
                  />
                )}
              </>
            ) : (
              <span className="badge">{market ? t("Closed") : t("Not open yet")}</span>
            )}
          </button>
        );
      })}
    </fieldset>
  );
}

/** The more one deposits, the lower the rate. */
const upTo = (rate: bigint) => (rate > 0n ? t("up to {percent}", { percent: percent(rate) }) : UNKNOWN);

const ONE_USDM = 1_000_000n;

/** A rate at which nobody can trade is not shown. */
const Side = ({ name, rate, available }: { name: string; rate: string; available: bigint | undefined }) => (
  <Cell
    name={name}
    value={available !== undefined && available >= ONE_USDM ? rate : UNKNOWN}
    note={t("{amount} USDM available", {
      amount: available === undefined ? UNKNOWN : format(available, 6, 0),
    })}
  />
);

const Cell = ({ name, value, note }: { name: string; value: string; note: string }) => (
  <span className="row-text">
    <span className="dim">{name}</span>
    <b>{value}</b>
    <span className="dim">{note}</span>
  </span>
);
