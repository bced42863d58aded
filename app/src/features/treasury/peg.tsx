import { t } from "../../i18n";
import { formatPrice } from "../../money/amount";
import { inDollars } from "../../money/dollars";

const ONE = 10n ** 18n;
const LOW = (ONE * 95n) / 100n;
/** The scale goes from $0.95 to $1.05. */
const WIDTH = ONE / 10n;

/** `price` is counted in the asset `symbol`, of which one is worth `dollars`. */
type Props = { price: bigint; symbol: string; dollars: bigint | undefined };

/** What a USDM trades at, on a scale with a tick for each tenth of a cent. */
export function Peg({ price, symbol, dollars }: Props) {
  const value = inDollars(price, dollars);
  const inPool = `${formatPrice(price)} ${symbol}`;
  const headline = (
    <h2 className="title">
      {t("1 USDM trades at {price}", { price: value === undefined ? inPool : `$${formatPrice(value)}` })}
    </h2>
  );
  if (value === undefined || dollars === undefined) {
    return (
      <>
        {headline}
        <p className="dim">
          {t("The oracle has no current price for {symbol}, so the price in dollars is unknown.", { symbol })}
        </p>
      </>
    );
  }
  const at = Number(((value - LOW) * 10_000n) / WIDTH) / 100;
  return (
    <>
      {headline}
      <p className="dim">
        {t("Its pool pays {inPool}, and the oracle prices {symbol} at {price}.", {
          inPool,
          symbol,
          price: `$${formatPrice(dollars)}`,
        })}
      </p>
      <div className="peg" aria-hidden="true">
        <div className="peg-scale">
          <i style={{ left: `${Math.max(0, Math.min(100, at))}%` }} />
        </div>
        <div className="peg-marks">
          {[LOW, ONE, LOW + WIDTH].map((mark) => (
            <span key={mark}>${formatPrice(mark)}</span>
          ))}
        </div>
      </div>
    </>
  );
}
