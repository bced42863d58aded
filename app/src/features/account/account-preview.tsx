import { balance } from "mars-sdk";
import { t } from "../../i18n";
import { format, formatSignificant, UNKNOWN } from "../../money/amount";
import { useAnswers, useApp } from "../../state/hooks";

/** An account that is not open, with enough to recognize it. */
export function AccountPreview({ name, address }: { name: string; address: string }) {
  const { assets } = useApp().network;
  const balances = useAnswers(assets.map((asset) => balance(address, asset))).map(({ value }) => value);
  const held = assets.flatMap(({ symbol, decimals }, at) => {
    const show = symbol.includes("USD") ? format : formatSignificant;
    return balances[at] ? `${show(balances[at], decimals)} ${symbol}` : [];
  });
  return (
    <div className="note">
      <p>{name}</p>
      <b>{held.join(" · ") || (balances.includes(undefined) ? UNKNOWN : t("Nothing to spend"))}</b>
      <p className="address">{address}</p>
      <p className="small">{t("Assets that are staked, lent or on other chains are not shown.")}</p>
    </div>
  );
}
