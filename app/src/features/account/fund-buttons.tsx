// The two ways to get money into the connected account, each behind a button.

import { lazy } from "react";
import { t } from "../../i18n";
import { SheetButton } from "../../ui/sheet-button";

const Funding = lazy(() => import("./funding"));
const Receive = lazy(() => import("./receive"));

export const AddFundsButton = () => (
  <SheetButton name={t("Add funds")}>
    <Funding />
  </SheetButton>
);

export const ReceiveButton = ({ address }: { address: string }) => (
  <SheetButton name={t("Receive")}>
    <Receive address={address} />
  </SheetButton>
);
