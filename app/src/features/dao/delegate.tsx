import { t } from "../../i18n";
import { useApp } from "../../state/hooks";
import { ActionButton } from "../forms/action-button";
import { AddressForm } from "../forms/address-form";

/** Delegates the votes, or takes them back. */
export function Delegate({ contract, to }: { contract: "staking" | "vesting"; to: string | undefined }) {
  const address = useApp().network.address(contract);
  if (to !== undefined) {
    return (
      <ActionButton
        place="delegate"
        quiet
        review="none"
        calls={[{ contract: address, msg: { delegate: {} } }]}
      >
        {t("Take back your votes")}
      </ActionButton>
    );
  }
  return (
    <details>
      <summary>{t("Delegate your votes")}</summary>
      <AddressForm
        label={t("Delegate address")}
        place="delegate"
        calls={(to) => [{ contract: address, msg: { delegate: { to } } }]}
      >
        {t("Delegate")}
      </AddressForm>
    </details>
  );
}
