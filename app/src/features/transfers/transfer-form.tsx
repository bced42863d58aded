import type { Network } from "mars-sdk";
import { type ReactNode, useState } from "preact/compat";
import { addressOn, sharesAddresses } from "../../actions/addresses";
import type { Limit, Used } from "../../actions/limit";
import { type Sendable, transfer } from "../../actions/transfer";
import { t } from "../../i18n";
import { useAccount, useApp, useNextTime } from "../../state/hooks";
import { useAddress } from "../forms/address-field";
import { ExchangeForm } from "../forms/exchange";
import { Rulers } from "../forms/ruler";
import { ReceiverField } from "./receiver-field";

type Props = {
  assets: Sendable[];
  /** Name of the chain that it goes to. */
  to: string;
  /** The same chain, where the network file describes it. */
  there: Network | undefined;
  /** The prefix of its addresses, if that is known. */
  prefix: string | undefined;
  /** The wallet's address there, if the wallet has named it. */
  own?: string | undefined;
  limits: Limit[];
  /** Shown beside the form. */
  children: ReactNode;
};

/** Sends assets of the chain that is shown to another one. */
export function TransferForm({ assets, to, there, prefix, own: named, limits, children }: Props) {
  const { network } = useApp();
  const account = useAccount()?.address;
  // The form must not change with every block.
  const minute = Math.ceil(useNextTime() / 60) * 60;
  const [typed, type] = useState<string>();
  const [used, setUsed] = useState<Used>({});
  const own =
    named ??
    (account !== undefined && there !== undefined && sharesAddresses(network.file, there.file)
      ? addressOn(there.file.bech32_prefix, account)
      : undefined);
  const receiver = typed ?? own ?? "";
  const checked = useAddress(receiver, "payee", { name: to, prefix, network: there });
  const exchange = transfer(network, assets, {
    to,
    sender: account ?? "",
    receiver: checked.address,
    now: minute,
    limits,
  });
  return (
    <div className="desk">
      <ExchangeForm
        exchange={exchange}
        place="transfer"
        subject={receiver}
        limits={limits}
        using={setUsed}
        secondary
      >
        <ReceiverField
          to={to}
          value={receiver}
          own={own}
          placeholder={`${prefix ?? ""}1…`}
          checked={checked}
          note={
            prefix === undefined
              ? t("The app cannot check that this address belongs to {to}.", { to })
              : undefined
          }
          type={type}
        />
      </ExchangeForm>
      <section className="limits">
        <Rulers limits={limits} used={used} />
        {children}
      </section>
    </div>
  );
}
