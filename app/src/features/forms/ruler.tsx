import { bindingLimit, type Limit, type Used } from "../../actions/limit";
import { t } from "../../i18n";
import { formatSignificant, ratio } from "../../money/amount";

/** A limit as a ruler: what is used, what this action would add, and what is left. */
export function Ruler({ limit, takes, binds }: { limit: Limit; takes: bigint; binds: boolean }) {
  const { name, asset, total, left, note, queues = false } = limit;
  const symbol = asset?.symbol ?? "USDM";
  const figure = (amount: bigint) => formatSignificant(amount, asset?.decimals ?? 6, 0);
  const used = 100 * ratio(total - left, total);
  const more = Math.min(100 - used, 100 * ratio(takes, total));
  const over = takes > left;
  const amount = `${figure(over ? takes - left : left - takes)} ${symbol}`;
  const says = !over
    ? t("{amount} left", { amount })
    : queues
      ? t("{amount} will wait", { amount })
      : t("{amount} over the limit", { amount });
  return (
    <div className={`ruler ${over ? (queues ? "queues" : "over") : ""}`}>
      <div className="ruler-head">
        <span>{name}</span>
        <b>{says}</b>
      </div>
      <div
        className="scale"
        role="img"
        aria-label={t("{name}: {says}, of {amount}", { name, says, amount: figure(total) })}
      >
        <i className="used" style={{ width: `${used}%` }} />
        {takes > 0n && <i className="takes" style={{ left: `${used}%`, width: `max(3px, ${more}%)` }} />}
      </div>
      <div className="ruler-foot">
        <span>
          {binds && <b>{t("This is the tightest limit.")} </b>}
          {note}
        </span>
        <span>{figure(total)}</span>
      </div>
    </div>
  );
}

export function Rulers({ limits, used }: { limits: Limit[]; used: Used }) {
  const binding = bindingLimit(limits);
  return limits.map((limit) => (
    <Ruler
      key={limit.name}
      limit={limit}
      takes={used[limit.asset?.symbol ?? "USDM"] ?? 0n}
      binds={limits.length > 1 && limit === binding}
    />
  ));
}
