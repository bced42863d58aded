import type { Asset } from "mars-sdk";
import { Link } from "wouter-preact";
import { t } from "../../i18n";
import { isForeign } from "../../money/located";
import { useApp } from "../../state/hooks";
import { AddFundsButton } from "./fund-buttons";

/** Where an account that lacks an asset can get it. */
export function GetAsset({ asset }: { asset: Asset }) {
  const { network } = useApp();
  const { id, symbol } = asset;
  const listed = network.has("treasury") && network.knownAsset(id)?.symbol === symbol;
  if (!listed && !isForeign(asset)) return null;
  return (
    <div className="row">
      {symbol === "USDM" && (
        <Link href="/mint" className="button quiet">
          {t("Get USDM")}
        </Link>
      )}
      {symbol === "XMS" && (
        <Link href="/swap?pay=USDC&get=XMS" className="button quiet">
          {t("Buy XMS")}
        </Link>
      )}
      <AddFundsButton />
    </div>
  );
}
