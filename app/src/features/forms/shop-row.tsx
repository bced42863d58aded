import { t } from "../../i18n";
import { useAnswer, useApp } from "../../state/hooks";
import { Row } from "../../ui/row";

/** The line of a receipt that names the shop. */
export function ShopRow({ merchant }: { merchant: number }) {
  const shop = useAnswer(useApp().network.query("payments", { merchant: { merchant } })).value;
  return shop && <Row name={t("Shop {merchant}", { merchant })} value={shop.details.name} />;
}
