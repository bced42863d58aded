import { useId, useState } from "react";
import { requestLink } from "../../actions/codes";
import { invoiceAmount } from "../../actions/pay-invoice";
import { chainName } from "../../chain/name";
import { t } from "../../i18n";
import { parseTyped } from "../../money/typed";
import { useApp } from "../../state/hooks";
import { CopyButton } from "../../ui/copy-button";
import { Qr } from "../../ui/qr";

/** The account's code: its bare address, which any wallet can scan, or else a link that asks for an amount. */
export default function Receive({ address }: { address: string }) {
  const { network } = useApp();
  const id = useId();
  const [typed, type] = useState("");
  const chain = chainName(network);
  const amount = typed.trim() === "" ? 0n : parseTyped(typed, 6);
  return (
    <div className="stack receive">
      <div className="input">
        <label htmlFor={id}>{t("Amount in USDM (optional)")}</label>
        <input
          id={id}
          inputMode="decimal"
          autoComplete="off"
          maxLength={30}
          value={typed}
          onChange={(event) => type(event.currentTarget.value)}
        />
      </div>
      {typeof amount === "string" ? (
        <p className="note bad">{amount}</p>
      ) : amount > 0n ? (
        <Request key={amount} address={address} amount={amount} />
      ) : (
        <>
          <Qr text={address} name={t("Your address on {chain}", { chain })} />
          <CopyButton text={address}>{t("Copy address")}</CopyButton>
        </>
      )}
      <p className="address">{address}</p>
      <p className="dim small">
        {t("This address receives assets on {chain}. For funds on another chain, use Add funds.", { chain })}
      </p>
    </div>
  );
}

function Request({ address, amount }: { address: string; amount: bigint }) {
  const link = requestLink(location.origin, useApp().network, address, amount);
  const name = t("Request for {amount}", { amount: invoiceAmount({ usdm: String(amount) }) });
  return (
    <>
      <Qr text={link} name={name} />
      <b>{name}</b>
      <CopyButton text={link}>{t("Copy the link")}</CopyButton>
    </>
  );
}
