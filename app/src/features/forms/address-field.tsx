import { fromBech32 } from "@cosmjs/encoding";
import type { Network } from "mars-sdk";
import { type ReactNode, useId, useState } from "preact/compat";
import { addressProblem, cleanAddress, isHexOn } from "../../actions/addresses";
import { lossWarning } from "../../actions/loss";
import { kindAt } from "../../chain/account-kind";
import type { Live } from "../../chain/live";
import { chainName } from "../../chain/name";
import { t } from "../../i18n";
import { useApp, useLoad } from "../../state/hooks";

/** `address` is set once it may be used. Until then, `problem` says why not, unless the field is empty or being checked. */
export type CheckedAddress = {
  address?: string | undefined;
  problem?: string | undefined;
  note?: string | undefined;
  /** The same account in the form that the chain takes, which the field offers. */
  instead?: string;
  /** For a contract that may be a wallet: whether the user has said that it is. */
  consent?: [given: boolean, give: (given: boolean) => void];
};

/**
 * A `payee` gets a plain transfer. A `holder` gets what it has to use or claim itself, such as votes, a grant or an NFT.
 * Nothing goes to an address that is only for a `lookup`.
 */
type Role = "payee" | "holder" | "lookup";

/** The chain that an address is on. Without `network` only burn addresses are refused, and `live` finds contracts. */
export type AddressChain = {
  name: string;
  prefix: string | undefined;
  network?: Network | undefined;
  live?: Live | undefined;
};

/** The addresses of keys are shorter. */
const CONTRACT_BYTES = 32;

/** Checks a typed address by the rules of marsd, by default on the current chain. Consent stands for its --gift. */
export function useAddress(typed: string, role: Role, on?: AddressChain): CheckedAddress {
  const app = useApp();
  const here = { ...app, name: chainName(app.network), prefix: app.network.file.bech32_prefix };
  const { name, prefix, network, live } = on ?? here;
  const address = cleanAddress(typed);
  const listed = network?.contractAt(address);
  const isGift = role === "payee" && /^(governance$|collector$|bond$|delegator-)/.test(listed ?? "");
  const loss = role === "lookup" || isGift ? undefined : lossWarning(network, address, role);
  const problem = addressProblem(address, name, prefix) ?? loss;
  const isUnlisted = role !== "lookup" && !problem && !listed;
  const isLong = isUnlisted && fromBech32(address, address.length).data.length === CONTRACT_BYTES;
  const read = isUnlisted && live ? () => kindAt(live, address, isLong) : undefined;
  const { value: kind, error } = useLoad(["account kind", address], read);
  const readHex = isHexOn(address, prefix)
    ? async () => (await import("../../actions/hex-address")).readHexAddress(address, name, prefix)
    : undefined;
  const hex = useLoad(["hex address", address, name], readHex).value;
  const [accepted, accept] = useState<string>();
  if (hex) return hex;
  if (problem) return address === "" ? {} : { problem };
  if (isGift) return { address, note: t("Anything sent to it will belong to the MarsDAO.") };
  if (!(read || isLong) || kind === "account") return { address };
  if (kind === "module")
    return { problem: t("This account belongs to the chain itself. Anything sent to it is lost.") };
  if (kind === "token") return { problem: t("This is the address of a token. Anything sent to it is lost.") };
  if (live && !kind) return error ? { problem: t("The node cannot be reached.") } : { note: t("Checking…") };
  return {
    address: accepted === address ? address : undefined,
    problem: t("This looks like a contract. Most credit nobody for a transfer, so all of it may be lost."),
    consent: [accepted === address, (given) => accept(given ? address : undefined)],
  };
}

type Props = {
  label: string;
  value: string;
  type: (text: string) => void;
  checked: CheckedAddress;
  placeholder?: string;
  /** A button beside the label. */
  action?: ReactNode;
  /** Shown below, unless the check has something to say. */
  note?: ReactNode;
  /** The look of a page's input, instead of that of an exchange form. */
  plain?: boolean;
};

/** The field for every address. */
export function AddressField({ label, value, type, checked, placeholder, action, note, plain }: Props) {
  const id = useId();
  const { address, problem, instead, consent } = checked;
  const below = problem ?? checked.note ?? note;
  return (
    <div className={plain ? "input" : "field"}>
      <div className={plain ? undefined : "label"}>
        <label htmlFor={id}>{label}</label>
        {action}
      </div>
      <input
        id={id}
        className={plain ? undefined : "receiver"}
        autoComplete="off"
        autoCapitalize="none"
        spellcheck={false}
        placeholder={placeholder}
        value={value}
        aria-invalid={problem !== undefined && address === undefined}
        aria-describedby={below ? `${id}-below` : undefined}
        onChange={(event) => type(event.currentTarget.value.trim())}
      />
      {below && (
        <div
          id={`${id}-below`}
          className={instead ? "note warn stack" : consent || (plain && problem) ? "note bad" : "under"}
        >
          {below}
          {instead && (
            <>
              <p className="address">{instead}</p>
              <button type="button" className="button quiet" onClick={() => type(instead)}>
                {t("Use this address")}
              </button>
            </>
          )}
          {consent && (
            <label className="tick">
              <input
                type="checkbox"
                checked={consent[0]}
                onChange={(event) => consent[1](event.currentTarget.checked)}
              />{" "}
              {t("It is a wallet, such as a multisig or a DAO")}
            </label>
          )}
        </div>
      )}
    </div>
  );
}
