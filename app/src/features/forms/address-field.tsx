import type { Network } from "mars-sdk";
import { type ReactNode, useId, useState } from "preact/compat";
import { addressProblem, cleanAddress, isHexOn } from "../../actions/addresses";
import { lossWarning } from "../../actions/loss";
import type { Live } from "../../chain/live";
import { chainName } from "../../chain/name";
import { t } from "../../i18n";
import { useAccount, useApp, useLoad } from "../../state/hooks";
import { useLoss } from "../../state/use-loss";
import { contractWallets } from "../../wallet/contract-wallets";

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

/** The chain that an address is on. `network` lists its contracts and tokens, and `live` finds others. */
export type AddressChain = {
  name: string;
  prefix: string | undefined;
  network?: Network | undefined;
  live?: Live | undefined;
};

/** Says at once what the check before signing would, by default on the current chain. Consent stands for --gift. */
export function useAddress(typed: string, role: Role, on?: AddressChain): CheckedAddress {
  const app = useApp();
  const here = { ...app, name: chainName(app.network), prefix: app.network.file.bech32_prefix };
  const { name, prefix, ...chain } = on ?? here;
  const address = cleanAddress(typed);
  const problem = addressProblem(address, name, prefix);
  const isOwn = useAccount()?.address === address;
  const isChecked = role !== "lookup" && !problem && !isOwn;
  const { loss, state } = useLoss(chain, isChecked ? address : "", role === "holder" ? role : "payee");
  const readHex = isHexOn(address, prefix)
    ? async () => (await import("../../actions/hex-address")).readHexAddress(address, name, prefix)
    : undefined;
  const hex = useLoad(["hex address", address, name], readHex).value;
  const [accepted, accept] = useState<string>();
  if (hex) return hex;
  if (problem) return address === "" ? {} : { problem };
  if (state === "failed") return { problem: t("The node cannot be reached.") };
  if (state === "loading") return { note: t("Checking…") };
  if (loss === undefined) {
    const isDaos = isChecked && role === "payee" && chain.network?.contractAt(address) !== undefined;
    return { address, note: isDaos ? t("Anything sent to it will belong to the MarsDAO.") : undefined };
  }
  if (loss.kind !== "unknown") return { problem: lossWarning(loss) };
  const give = (given: boolean): void => {
    contractWallets[given ? "add" : "delete"](address);
    accept(given ? address : undefined);
  };
  return {
    address: accepted === address ? address : undefined,
    problem: lossWarning(loss),
    consent: [accepted === address, give],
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
