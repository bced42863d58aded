// The two ways to get money into the connected account, each behind a button.

import { t } from "../../i18n";
import { lazy } from "../../ui/lazy";
import { SheetButton } from "../../ui/sheet-button";
import { AddressCheck } from "./address-check";

const Funding = lazy(() => import("./funding"));
const Receive = lazy(() => import("./receive"));

export const AddFundsButton = () => (
  <SheetButton name={t("Add funds")}>
    <AddressCheck>
      <Funding />
    </AddressCheck>
  </SheetButton>
);

export const CheckedReceive = ({ address }: { address: string }) => (
  <AddressCheck>
    <Receive address={address} />
  </AddressCheck>
);

export const ReceiveButton = ({ address, icon }: { address: string; icon?: "receive" }) => (
  <SheetButton name={t("Receive")} icon={icon}>
    <CheckedReceive address={address} />
  </SheetButton>
);
