import "../ui/look/wallet.css";

import { Suspense, useState } from "preact/compat";
import { useLocation, useSearchParams } from "wouter-preact";
import { isAddressOf, isHexOn } from "../actions/addresses";
import { type Reading, readPaymentCode, withAddress } from "../actions/codes";
import { awaitsAsset, readAddress } from "../features/forms/form-address";
import UnseenTokens from "../features/forms/unseen-tokens";
import { OtherNetwork } from "../features/payments/other-network";
import { Scanner } from "../features/scan/scanner";
import { SendForm } from "../features/send/send-form";
import { t } from "../i18n";
import { isForeign, labelOf } from "../money/located";
import { useApp, useTitle } from "../state/hooks";
import { useForeignAssets } from "../state/use-reach";
import { lazy } from "../ui/lazy";
import { Missing } from "../ui/missing";

const SendRemote = lazy(() => import("../features/send/send-remote"));

/** Sends an asset to an address on the asset's chain. A link or a scanned code can fill in the form. */
export default function Send() {
  useTitle(t("Send"));
  const app = useApp();
  const { network } = app;
  const [, navigate] = useLocation();
  const [search] = useSearchParams();
  const [scans, setScans] = useState(0);
  const foreign = useForeignAssets("spendable");
  if ((search.get("chain") ?? network.file.chain_id) !== network.file.chain_id) return <OtherNetwork />;
  const assets = network.assets
    .toSorted((a, b) => Number(b.symbol === "USDM") - Number(a.symbol === "USDM"))
    .toSpliced(1, 0, ...(foreign ?? []));
  const { pay } = readAddress(String(search), assets, []);
  const loading = <div className="wait page-wait" role="status" aria-label={t("Loading")} />;
  // The form would offer another asset in its place.
  if (awaitsAsset(app, search)) return loading;
  if (search.get("pay")?.includes("@") && !isForeign(pay)) {
    if (foreign === undefined) return loading;
    return (
      <Missing title={t("This asset's chain is not available")} href="/send">
        {t("Send another asset")}
      </Missing>
    );
  }
  const prefix = (isForeign(pay) ? pay.chain : network).file.bech32_prefix;
  const read = (code: string): Reading =>
    isAddressOf(code.trim(), prefix) || isHexOn(code.trim(), prefix)
      ? { value: withAddress(new URLSearchParams(location.search), code) }
      : readPaymentCode(network, code);
  const open = (path: string): void => {
    navigate(path, { replace: true });
    setScans(scans + 1);
  };
  const scanner = <Scanner read={read} found={open} />;
  return (
    <>
      <div className="lead">
        <h1>{t("Send to an address")}</h1>
      </div>
      <div className="desk send">
        {isForeign(pay) ? (
          <Suspense key={`${scans} ${pay.chain.file.chain_id}`} fallback={loading}>
            <SendRemote asset={pay} assets={assets} scanner={scanner} />
          </Suspense>
        ) : (
          <SendForm key={scans} assets={assets} scanner={scanner} />
        )}
        <section className="limits">
          <p className="dim">
            {t("A transfer cannot be undone.")}{" "}
            {isForeign(pay) && t("Check that the recipient accepts {asset}.", { asset: labelOf(pay) })}
          </p>
          <UnseenTokens />
        </section>
      </div>
    </>
  );
}
