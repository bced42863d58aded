import type { Asset, AssetAmount } from "mars-sdk";
import { type ComponentProps, type CSSProperties, type ReactNode, useId } from "preact/compat";
import { t } from "../../i18n";
import { formatSignificant, UNKNOWN } from "../../money/amount";
import { ownKey } from "../../money/located";
import { Worth } from "../figures/worth";
import { AssetPicker } from "./asset-picker";

type Props = {
  label: string;
  value: string;
  /** The same in base units, for its value in dollars. */
  amount: bigint | undefined;
  /** Absent where the amount is only shown. */
  change?: (text: string) => void;
  /** Stands in for an empty `value`. */
  blank?: string;
  assets: Asset[];
  asset: Asset | undefined;
  choose: (key: string) => void;
  routes?: ComponentProps<typeof AssetPicker>["routes"];
  /** It is traded for another asset. */
  sold?: boolean;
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
    amount,
    change,
    blank = change ? "0" : UNKNOWN,
    assets,
    asset,
    choose,
    routes,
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
            placeholder={blank}
            value={value}
            aria-invalid={invalid}
            style={length(value)}
            onChange={(event) => change(event.currentTarget.value)}
          />
        ) : (
          <output id={id} className={value === "" ? "none" : undefined} style={length(value)}>
            {value || blank}
          </output>
        )}
        {asset && <AssetPicker label={label} assets={assets} asset={asset} choose={choose} routes={routes} />}
      </div>
      <div className="under">
        <Worth of={asset && amount ? [{ asset, amount }] : []} sold={props.sold} />
        {children}
      </div>
    </div>
  );
}

type HadProps = {
  asset: Asset;
  now: bigint | undefined;
  change: bigint | undefined;
  fee?: AssetAmount | undefined;
};

/** The balance now, and after the transaction and its fee. */
export function BalanceAfter({ asset, now, change, fee }: HadProps) {
  if (now === undefined) return <span>{"\u00a0"}</span>;
  const then =
    change === undefined ? undefined : now + change - (fee?.asset.key === ownKey(asset) ? fee.amount : 0n);
  return (
    <span>
      {t("Balance {amount}", { amount: formatSignificant(now, asset.decimals) })}
      {then !== undefined && then >= 0n && (
        <>
          {" → "}
          <b>{formatSignificant(then, asset.decimals)}</b>
        </>
      )}
    </span>
  );
}
