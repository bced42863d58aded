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

/** `amount`: the uusdm to ask for at first. */
type Request = { address: string; amount?: bigint };

export const CheckedReceive = (request: Request) => (
  <AddressCheck>
    <Receive {...request} />
  </AddressCheck>
);

export const ReceiveButton = ({ icon, ...request }: Request & { icon?: "receive" }) => (
  <SheetButton name={t("Receive")} icon={icon}>
    <CheckedReceive {...request} />
  </SheetButton>
);
