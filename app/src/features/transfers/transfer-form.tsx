import type { Network } from "mars-sdk";
import { type ReactNode, useId, useState } from "react";
import { addressOn, isAddressOf, sharesAddresses } from "../../actions/addresses";
import type { Limit, Used } from "../../actions/limit";
import { lossWarning } from "../../actions/loss";
import { type Sendable, transfer } from "../../actions/transfer";
import { t } from "../../i18n";
import { useAccount, useApp, useNextTime } from "../../state/hooks";
import { ExchangeForm } from "../forms/exchange";
import { Rulers } from "../forms/ruler";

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
  const id = useId();
  const [typed, type] = useState<string>();
  const [used, setUsed] = useState<Used>({});
  const own =
    named ??
    (account !== undefined && there !== undefined && sharesAddresses(network.file, there.file)
      ? addressOn(there.file.bech32_prefix, account)
      : undefined);
  const receiver = typed ?? own ?? "";
  const loss = there && lossWarning(there, receiver);
  const valid = isAddressOf(receiver, prefix) && loss === undefined;
  const exchange = transfer(network, assets, {
    to,
    sender: account ?? "",
    receiver: valid ? receiver : undefined,
    now: minute,
    limits,
  });
  return (
    <div className="desk">
      <ExchangeForm exchange={exchange} place="transfer" limits={limits} using={setUsed} secondary>
        <div className="field">
          <div className="label">
            <label htmlFor={id}>{t("To an address on {to}", { to })}</label>
            {own !== undefined && receiver !== own && (
              <button type="button" className="plain" onClick={() => type(undefined)}>
                {t("Use my address")}
              </button>
            )}
          </div>
          <input
            id={id}
            className="receiver"
            autoComplete="off"
            spellCheck={false}
            placeholder={`${prefix ?? ""}1…`}
            value={receiver}
            aria-invalid={receiver !== "" && !valid}
            onChange={(event) => type(event.target.value.trim())}
          />
          <div className="under">
            {receiver !== "" && !valid
              ? (loss ?? t("This is not an address on {to}.", { to }))
              : receiver === own && receiver !== ""
                ? t("Your own address there")
                : prefix === undefined
                  ? t("The app cannot check that this address belongs to {to}.", { to })
                  : "\u00a0"}
          </div>
        </div>
      </ExchangeForm>
      <section className="limits">
        <Rulers limits={limits} used={used} />
        {children}
      </section>
    </div>
  );
}
