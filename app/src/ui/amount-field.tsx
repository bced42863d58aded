import type { Asset } from "mars-sdk";
import { type CSSProperties, type ReactNode, useId } from "react";
import { t } from "../i18n";
import { format } from "../money/amount";
import { AssetMark } from "./marks";

type Props = {
  label: string;
  value: string;
  /** Absent where the amount is only shown. */
  change?: (text: string) => void;
  assets: Asset[];
  asset: Asset | undefined;
  choose: (key: string) => void;
  stale?: boolean;
  invalid?: boolean;
  useMaximum?: () => void;
  children?: ReactNode;
};

const length = (text: string) => ({ "--length": text.length }) as CSSProperties;

/** An amount with its asset. */
export function AmountField(props: Props) {
  const {
    label,
    value,
    change,
    assets,
    asset,
    choose,
    stale = false,
    invalid = false,
    useMaximum,
    children,
  } = props;
  const id = useId();
  return (
    <div className="field" data-stale={stale || undefined}>
      <div className="label">
        <label htmlFor={id}>{label}</label>
        {useMaximum !== undefined && (
          <button type="button" className="plain" onClick={useMaximum}>
            {t("Max")}
          </button>
        )}
      </div>
      <div className="amount">
        {change !== undefined ? (
          <input
            id={id}
            inputMode="decimal"
            autoComplete="off"
            placeholder="0"
            value={value}
            aria-invalid={invalid}
            style={length(value)}
            onChange={(event) => change(event.target.value)}
          />
        ) : (
          <output id={id} className={value === "" ? "none" : undefined} style={length(value)}>
            {value || "0"}
          </output>
        )}
        <AssetPick label={label} assets={assets} asset={asset} choose={choose} />
      </div>
      <div className="under">{children}</div>
    </div>
  );
}

function AssetPick({ label, assets, asset, choose }: Pick<Props, "label" | "assets" | "asset" | "choose">) {
  if (asset === undefined) return null;
  const mark = <AssetMark symbol={asset.symbol} />;
  if (assets.length === 1) {
    return (
      <span className="pick">
        {mark}
        {asset.symbol}
      </span>
    );
  }
  return (
    <span className="pick">
      {mark}
      <select
        aria-label={t("{label}: asset", { label })}
        value={asset.key}
        onChange={(event) => choose(event.target.value)}
      >
        {assets.map((each) => (
          <option key={each.key} value={each.key}>
            {each.symbol}
          </option>
        ))}
      </select>
    </span>
  );
}

type HadProps = { asset: Asset; now: bigint | undefined; change: bigint | undefined };

/** The balance now, and after the transaction. */
export function BalanceAfter({ asset, now, change }: HadProps) {
  if (now === undefined) return <span>{"\u00a0"}</span>;
  const then = change === undefined ? undefined : now + change;
  return (
    <span>
      {t("Balance {amount}", { amount: format(now, asset.decimals) })}
      {then !== undefined && then >= 0n && (
        <>
          {" → "}
          <b>{format(then, asset.decimals)}</b>
        </>
      )}
    </span>
  );
}
