import type { MerchantResponse } from "mars-sdk/schema/payments";
import { lossWarning } from "../../actions/loss";
import { nameWarning } from "../../actions/shop-name";
import { rich, t } from "../../i18n";
import { useApp } from "../../state/hooks";
import { useLoss } from "../../state/use-loss";

type Props = { shop: MerchantResponse };

/** The name of a shop, with the number that only this shop has. */
export const ShopName = ({ shop }: Props) =>
  rich("<bdi>{name}</bdi> (shop {merchant})", {
    bdi: <bdi className="shop-name" />,
    name: shop.details.name,
    merchant: shop.merchant,
  });

/** Whether the shop would lose a payment. Shops use contract wallets, so an unknown contract passes. */
export function usePayoutCheck(shop: MerchantResponse | undefined) {
  const { loss, state } = useLoss(useApp(), shop?.details.payout ?? "", "payee");
  const certain = loss?.kind === "unknown" ? undefined : loss;
  return { loss: certain, state, passes: state === "known" && !certain };
}

/** What is suspect about the name or the payout address. */
export function ShopWarnings({ shop }: Props) {
  const name = nameWarning(shop.details.name);
  const { loss, state } = usePayoutCheck(shop);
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
      {state === "failed" && <p className="note bad">{t("The node cannot be reached.")}</p>}
    </>
  );
}
