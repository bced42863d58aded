import { hexForm } from "../../actions/hex-address";
import { t } from "../../i18n";
import { CopyButton } from "../../ui/copy-button";

/** The `0x…` form of the user's account on a chain with Ethereum-style keys. */
export default function HexAddress({ of, chain }: { of: string; chain: string }) {
  const address = hexForm(of);
  return (
    <>
      <p>
        {t(
          "If a service asks for a 0x address, give this one. It is the same account, so choose {chain} as the network.",
          {
            chain,
          },
        )}
      </p>
      <p className="address">{address}</p>
      <CopyButton text={address}>{t("Copy the 0x address")}</CopyButton>
    </>
  );
}
