import type { Asset } from "mars-sdk";
import { Link } from "wouter";
import { t } from "../../i18n";
import { useApp } from "../../state/hooks";

/** Where an account that lacks an asset can get it. */
export function GetAsset({ asset: { id, symbol } }: { asset: Asset }) {
  const { network } = useApp();
  if (!network.has("treasury") || network.knownAsset(id)?.symbol !== symbol) return null;
  return (
    <span className="more">
      {symbol === "USDM" && <Link href="/mint">{t("Get USDM by minting")}</Link>}
      {symbol === "XMS" && <a href="/swap?pay=USDC&get=XMS">{t("Buy XMS in a pool")}</a>}
      {symbol !== "XMS" && (
        <Link href={network.has("gateway") ? "/gateway" : "/transfer?way=back"}>
          {t("Bring funds from another chain")}
        </Link>
      )}
    </span>
  );
}
