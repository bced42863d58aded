import "../../ui/look/wallet.css";

import { useState } from "preact/compat";
import { requestLink } from "../../actions/codes";
import { invoiceAmount } from "../../actions/pay-invoice";
import { formatAmount } from "../../actions/preview";
import { type Move, netOf } from "../../chain/moves";
import { chainName } from "../../chain/name";
import { listOf, t } from "../../i18n";
import { formatTyped, parseTyped } from "../../money/typed";
import { useApp } from "../../state/hooks";
import { CopyButton } from "../../ui/copy-button";
import { Qr } from "../../ui/qr";
import { TextField } from "../../ui/text-field";
import { EscrowWarning } from "../treasury/escrows";
import { useArrivals } from "./use-arrivals";

const inUsdm = (units: bigint): string => invoiceAmount({ usdm: String(units) });

/** The account's code: its bare address, which any wallet can scan, or else a link that asks for an amount. */
export default function Receive({ address, amount: asked }: { address: string; amount?: bigint }) {
  const { home } = useApp();
  const [typed, type] = useState(asked && !home ? formatTyped(asked, 6) : "");
  const amount = typed.trim() === "" ? 0n : parseTyped(typed, 6);
  return (
    <div className="stack receive">
      {!home && <EscrowWarning />}
      {!home && (
        <TextField
          label={t("Amount in USDM (optional)")}
          inputMode="decimal"
          maxLength={30}
          value={typed}
          set={type}
        />
      )}
      {typeof amount === "string" ? (
        <p className="note bad">{amount}</p>
      ) : (
        <Request key={`${address} ${amount}`} address={address} amount={amount} again={() => type("")} />
      )}
    </div>
  );
}

/** An `amount` of 0 asks for nothing in particular. */
function Request({ address, amount, again }: { address: string; amount: bigint; again: () => void }) {
  const { network } = useApp();
  const chain = chainName(network);
  const { value, error } = useArrivals(address);
  const { paid = [], unsure = [], hasGap = false } = value ?? {};
  const gains = (moves: Move[]) => netOf(moves, address).filter((each) => each.amount > 0n);
  const arrived = gains(amount > 0n ? paid : [...paid, ...unsure]);
  const doubtful = amount > 0n && listOf(gains(unsure).map(formatAmount));
  const wanted = arrived.find(({ asset }) => amount > 0n && asset.key === network.asset("USDM").key);
  const others = listOf(arrived.filter((each) => each !== wanted).map(formatAmount));
  const missing = amount - (wanted?.amount ?? 0n);
  if (wanted && missing <= 0n) {
    return (
      <>
        <p className="arrived" role="status">
          <strong>{t("Received")}</strong> {t("You received {amount}.", { amount: inUsdm(wanted.amount) })}
        </p>
        <button type="button" className="button quiet" onClick={again}>
          {t("New request")}
        </button>
      </>
    );
  }
  const code = amount > 0n ? requestLink(location.origin, network, address, missing) : address;
  const name =
    amount > 0n
      ? t("Request for {amount}", { amount: inUsdm(missing) })
      : t("Your address on {chain}", { chain });
  return (
    <>
      {wanted && (
        <p className="note warn" role="status">
          {t("Only {got} of {amount} so far. The code now asks for the rest.", {
            got: inUsdm(wanted.amount),
            amount: inUsdm(amount),
          })}
        </p>
      )}
      {others && (
        <p className={amount > 0n ? "note warn" : "note good"} role="status">
          {amount > 0n ? (
            t("You got {amount}, but this request is for USDM.", { amount: others })
          ) : (
            <b>{t("You received {amount}.", { amount: others })}</b>
          )}
        </p>
      )}
      {doubtful && (
        <p className="note warn" role="status">
          {t("You received {amount}, but it may not be for this request. Check your history.", {
            amount: doubtful,
          })}
        </p>
      )}
      {(error !== undefined || hasGap) && (
        <p className="note warn">{t("The app cannot watch for payments now. Check your balance.")}</p>
      )}
      <Qr text={code} name={name} />
      {amount > 0n && <b>{name}</b>}
      <CopyButton text={code}>{amount > 0n ? t("Copy the link") : t("Copy address")}</CopyButton>
      <p className="address">{address}</p>
      <p className="dim small">
        {t("This address receives assets on {chain}. For funds on another chain, use Add funds.", { chain })}
      </p>
    </>
  );
}
