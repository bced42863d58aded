import { t } from "../../i18n";
import { percent, ratio } from "../../money/amount";

const LEVELS = {
  stable: t("Stablecoins"),
  gold: t("Digital gold"),
  layer_one: t("Layer-1 coins"),
  defi: t("DeFi tokens"),
};

/** The assets by risk class, on one bar. */
export function Composition({ of }: { of: Record<keyof typeof LEVELS, string> }) {
  const parts = (Object.keys(LEVELS) as (keyof typeof LEVELS)[]).map((level) => ({
    level,
    worth: BigInt(of[level]),
  }));
  const total = parts.reduce((sum, { worth }) => sum + worth, 0n);
  return (
    <div className="composition">
      <div className="bar" aria-hidden="true">
        {parts.map(
          ({ level, worth }) =>
            worth > 0n && (
              <i key={level} className={level} style={{ width: `${100 * ratio(worth, total)}%` }} />
            ),
        )}
      </div>
      <ul>
        {parts
          .filter(({ worth }) => worth > 0n)
          .map(({ level, worth }) => (
            <li key={level} className={level}>
              {LEVELS[level]} <b>{percent((worth * 10_000n) / total)}</b>
            </li>
          ))}
      </ul>
    </div>
  );
}
