import { chainName } from "../../chain/name";
import { t } from "../../i18n";
import { useApp } from "../../state/hooks";
import { CopyButton } from "../../ui/copy-button";
import { Qr } from "../../ui/qr";

/** The code holds the bare address, which is what wallets scan. */
export default function Receive({ address }: { address: string }) {
  const chain = chainName(useApp().network);
  return (
    <div className="stack receive">
      <Qr text={address} name={t("Your address on {chain}", { chain })} />
      <p className="address">{address}</p>
      <CopyButton text={address}>{t("Copy address")}</CopyButton>
      <p className="dim">
        {t("This address receives assets on {chain}. For funds on another chain, use Add funds.", { chain })}
      </p>
    </div>
  );
}
