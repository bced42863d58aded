import { lossAt } from "mars-sdk";
import type { MerchantResponse } from "mars-sdk/schema/payments";
import { lossWarning } from "../../actions/loss";
import { nameWarning } from "../../actions/shop-name";
import { rich, t } from "../../i18n";
import { useApp } from "../../state/hooks";

type Props = { shop: MerchantResponse };

/** The name of a shop, with the number that only this shop has. */
export const ShopName = ({ shop }: Props) =>
  rich("<bdi>{name}</bdi> (shop {merchant})", {
    bdi: <bdi className="shop-name" />,
    name: shop.details.name,
    merchant: shop.merchant,
  });

/** What is suspect about the name or the payout address. */
export function ShopWarnings({ shop: { details } }: Props) {
  const name = nameWarning(details.name);
  const loss = lossAt(useApp().network, details.payout);
  return (
    <>
      {name && (
        <p className="note bad">
          {name} {t("Check the shop's number and payout address.")}
        </p>
      )}
      {loss && (
        <p className="note bad">
          <b>{t("The shop must change its payout address.")}</b> {lossWarning(loss)}
        </p>
      )}
    </>
  );
}
